package dev.quoin.tests.distribution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A distribution to run: either the built one, or a temporary copy in which tests can install plugins. */
record Tree(Path home) {
    static Tree built() {
        return new Tree(
                Path.of(System.getProperty("quoin.home")).toAbsolutePath().normalize());
    }

    /** Creates a copy whose jars are links to the built ones. */
    static Tree copyTo(Path directory) throws IOException {
        Path built = built().home();
        Path home = Files.createDirectories(directory);
        Files.createDirectory(home.resolve("bin"));
        for (Path script : list(built.resolve("bin"))) {
            Files.copy(script, home.resolve("bin").resolve(script.getFileName()));
        }
        Files.createSymbolicLink(home.resolve("lib"), built.resolve("lib"));
        if (Files.exists(built.resolve("runtime"))) {
            Files.createSymbolicLink(home.resolve("runtime"), built.resolve("runtime"));
        }
        Files.createDirectory(home.resolve("plugins"));
        for (Path plugin : list(built.resolve("plugins"))) {
            Files.createSymbolicLink(home.resolve("plugins").resolve(plugin.getFileName()), plugin);
        }
        return new Tree(home);
    }

    /** Returns the installation path for a plugin. */
    Path plugin(String name) {
        return home.resolve("plugins").resolve(name);
    }

    Path jar(String directory, String artifact) {
        return list(home.resolve(directory)).stream()
                .filter(f -> f.getFileName().toString().startsWith(artifact + "-")
                        && f.toString().endsWith(".jar"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + artifact + " in " + directory));
    }

    ProcessBuilder command(String... arguments) {
        List<String> words = new ArrayList<>(List.of(home.resolve("bin/quoin").toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(words);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD_") || name.startsWith("QUOIN_"));
        builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }

    /** Deletes the symbolic links in a temporary directory, which JUnit would warn about during cleanup. */
    static void unlink(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
