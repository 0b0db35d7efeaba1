package dev.quoin.server.assemble;

import dev.quoin.server.plugin.Kind;
import dev.quoin.server.plugin.PluginWarnings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reduces the size of a new distribution by removing unneeded native libraries and debug symbols.
 *
 * @param added the third-party plugins in it, whose files stay unchanged
 */
record NativeLibraries(Path home, List<Path> added) {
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
        for (Path plugin : added) {
            Set<Optional<CpuArchitecture>> machines = new HashSet<>();
            for (Path library : in(plugin)) {
                machines.add(CpuArchitecture.of(library));
            }
            if (!machines.isEmpty() && !machines.contains(Optional.of(machine))) {
                PluginWarnings.add("plugin " + plugin.getFileName() + " has native libraries, but none for " + machine);
            }
        }
        for (Path library : bundled()) {
            if (!CpuArchitecture.of(library).equals(Optional.of(machine))) {
                Files.delete(library);
            }
        }
    }

    /** Strips debug symbols, if {@code strip} is installed. Members need the TLS library's symbol table. */
    void strip() throws IOException {
        Optional<Path> tool = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(dir -> Path.of(dir, "strip"))
                .filter(Files::isExecutable)
                .findFirst();
        if (tool.isPresent()) {
            for (Path library : bundled()) {
                boolean isTls = library.getFileName().toString().startsWith(TLS);
                Jdk.run(tool.get().toString(), isTls ? "--strip-debug" : "--strip-unneeded", library.toString());
            }
        }
    }

    private List<Path> bundled() throws IOException {
        return in(home).stream()
                .filter(library -> added.stream().noneMatch(library::startsWith))
                .toList();
    }

    static List<Path> in(Path dir) throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            return files.filter(file -> file.toString().endsWith(".so") && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        }
    }
}
