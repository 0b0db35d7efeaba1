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

    private PropertiesFile() {}

    /**
     * Reads the file.
     *
     * @throws ConfigException if it is unreadable or overrides a reserved setting
     */
    static Map<String, String> read(Path file) {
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
        return others;
    }
}
