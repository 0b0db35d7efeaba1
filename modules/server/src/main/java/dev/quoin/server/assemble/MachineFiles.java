package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The architecture-dependent files of a new distribution: the Java runtime and native libraries.
 *
 * @param folder the distribution
 * @param java the Java installation for another machine, or an empty path to target this machine
 */
record MachineFiles(Path folder, Path java, boolean uncompressed) {
    boolean isForeign() {
        return !java.toString().isEmpty();
    }

    /** Checks that the target's native libraries exist. A release archive has them for one architecture only. */
    void requireLibraries(Path home) throws IOException {
        if (!isForeign()) {
            return;
        }
        Machine machine = Machine.ofJava(java)
                .orElseThrow(() -> new ConfigException("--java " + java + " has no Java for Linux on " + Machine.X86_64
                        + " or " + Machine.AARCH64 + ": no matching lib/server/libjvm.so was found"));
        for (Path library : NativeLibraries.in(home.resolve("lib/native"))) {
            if (Machine.of(library).equals(Optional.of(machine))) {
                return;
            }
        }
        throw new ConfigException("--java " + java + " is for " + machine
                + ", and this distribution has no native libraries for it: run quoin assemble from a source build");
    }

    /**
     * Creates the runtime and selects the native libraries.
     *
     * @param added third-party plugins
     */
    void make(Jdk jdk, PartSet set, List<Path> added) throws IOException {
        RuntimeImage runtime = new RuntimeImage(folder, jdk);
        if (isForeign()) {
            runtime.take(java.toAbsolutePath().normalize(), added, uncompressed);
        } else {
            runtime.link(added, uncompressed);
        }
        NativeLibraries libraries = new NativeLibraries(folder);
        libraries.choose(set);
        Optional<Machine> machine = Machine.ofJava(folder.resolve("runtime"));
        if (machine.isEmpty()) {
            return;
        }
        libraries.keep(machine.get());
        new Needs(folder).write(machine.get());
        if (!uncompressed && !isForeign()) {
            libraries.strip();
        }
    }
}
