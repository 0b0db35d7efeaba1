package dev.quoin.testkit.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * The directory in which an archive or a shared log keeps its data.
 *
 * @param setting the configuration value or URL path that names the directory
 * @param existed whether the directory existed before the plugin wrote to it
 */
public record LocalDirectory(String setting, boolean existed) {
    /** Returns the setting that names a directory in which a write has created files. */
    public static Optional<LocalDirectory> find(Collection<String> settings, Callable<?> write) throws Exception {
        Map<LocalDirectory, Long> candidates = new LinkedHashMap<>();
        for (String setting : settings) {
            if (setting.startsWith("/")) {
                candidates.put(new LocalDirectory(setting, Files.exists(Path.of(setting))), countEntries(setting));
            }
        }
        write.call();
        for (var candidate : candidates.entrySet()) {
            if (countEntries(candidate.getKey().setting) > candidate.getValue()) {
                return Optional.of(candidate.getKey());
            }
        }
        return Optional.empty();
    }

    private static long countEntries(String directory) throws IOException {
        if (!Files.isDirectory(Path.of(directory))) {
            return 0;
        }
        try (Stream<Path> entries = Files.list(Path.of(directory))) {
            return entries.count();
        }
    }

    /** Returns a replacement for this directory under a root. It is created only if the original existed. */
    public Path under(Path root) throws IOException {
        Path directory = Files.createDirectories(root).resolve("data");
        return existed ? Files.createDirectories(directory) : directory;
    }
}
