package dev.quoin.log.kafka.client;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.ByteOrderMark;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Reads the operator's additional client settings, including secrets that must not appear in flags. */
final class PropertiesFile {
    /** The settings that the file must not override, because the log's guarantees depend on them. */
    private static final Set<String> OURS = Set.of(
            "bootstrap.servers",
            "client.id",
            "acks",
            "enable.idempotence",
            "transactional.id",
            "auto.offset.reset",
            "enable.auto.commit",
            "isolation.level",
            "interceptor.classes");

    /** A class from the library of each codec that the plugin does not bundle. */
    private static final Map<String, String> CODECS = Map.of(
            "lz4", "net.jpountz.lz4.LZ4Factory",
            "snappy", "org.xerial.snappy.Snappy",
            "zstd", "com.github.luben.zstd.Zstd");

    private PropertiesFile() {}

    /**
     * Reads the file.
     *
     * @throws ConfigException if it is unreadable, overrides a reserved setting, or names a missing codec
     */
    static Map<String, String> read(Path file) {
        return read(file, KafkaProducer.class.getClassLoader());
    }

    /** Reads the file, and looks for the codec's library with the given class loader. */
    static Map<String, String> read(Path file, ClassLoader libraries) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(ByteOrderMark.strip(Files.readString(file))));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("--kafka-properties: cannot read " + file + ": " + e.getMessage());
        }
        Map<String, String> others = new HashMap<>();
        for (String name : properties.stringPropertyNames()) {
            if (OURS.contains(name)) {
                throw new ConfigException(
                        "--kafka-properties: " + file + " sets " + name + ", which the log sets itself");
            }
            others.put(name, properties.getProperty(name));
        }
        String codec = others.getOrDefault("compression.type", "none").strip();
        requireCodec(file, codec, libraries);
        return others;
    }

    /** Checks the codec now, because the producer loads it only when it sends a record. */
    private static void requireCodec(Path file, String codec, ClassLoader libraries) {
        String library = CODECS.get(codec);
        if (library == null) {
            return;
        }
        try {
            Class.forName(library, false, libraries);
        } catch (ClassNotFoundException e) {
            throw new ConfigException("--kafka-properties: " + file + " sets compression.type=" + codec
                    + ", whose library is not installed: use none or gzip");
        }
    }
}
