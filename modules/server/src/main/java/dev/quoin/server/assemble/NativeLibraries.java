package dev.quoin.server.assemble;

import dev.quoin.server.plugin.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reduces the size of a new distribution by removing unneeded native libraries and debug symbols. */
record NativeLibraries(Path home) {
    private static final String TLS = "libnetty_tcnative";

    /**
     * Removes the native TLS library if the distribution has no authentication plugin. Certificates come from
     * authentication plugins, so such a distribution cannot use TLS.
     */
    void choose(PartSet set) throws IOException {
        if (set.parts().stream()
                .anyMatch(part -> part.provided(Kind.AUTH).findAny().isPresent())) {
            return;
        }
        for (Path library : in(home.resolve("lib/native"))) {
            if (library.getFileName().toString().startsWith(TLS)) {
                Files.delete(library);
            }
        }
    }

    /** Removes the libraries for other architectures. */
    void keep(CpuArchitecture machine) throws IOException {
        for (Path library : in(home)) {
            if (!CpuArchitecture.of(library).equals(Optional.of(machine))) {
                Files.delete(library);
            }
        }
    }

    /** Strips debug symbols, if {@code strip} is installed. */
    void strip() throws IOException {
        Optional<Path> tool = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(dir -> Path.of(dir, "strip"))
                .filter(Files::isExecutable)
                .findFirst();
        if (tool.isPresent()) {
            for (Path library : in(home)) {
                Jdk.run(tool.get().toString(), "--strip-unneeded", library.toString());
            }
        }
    }

    static List<Path> in(Path dir) throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            return files.filter(file -> file.toString().endsWith(".so") && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        }
    }
}
