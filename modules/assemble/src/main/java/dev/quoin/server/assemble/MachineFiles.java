package dev.quoin.server.assemble;

import dev.quoin.api.config.ConfigException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The architecture-dependent files of a new distribution: the Java runtime and native libraries.
 *
 * @param dir the distribution
 * @param java the Java installation for another machine, or an empty path to target this machine
 */
record MachineFiles(Path dir, Path java, boolean uncompressed) {
    boolean isForeign() {
        return !java.toString().isEmpty();
    }

    /**
     * Checks that the source distribution has native libraries for the target architecture. A release archive has them
     * for only one architecture.
     */
    void requireLibraries(Path home) throws IOException {
        if (!isForeign()) {
            return;
        }
        CpuArchitecture machine = CpuArchitecture.ofJava(java)
                .orElseThrow(() ->
                        new ConfigException("--java " + java + " has no Java for Linux on " + CpuArchitecture.X86_64
                                + " or " + CpuArchitecture.AARCH64 + ": no matching lib/server/libjvm.so was found"));
        for (Path library : NativeLibraries.in(home.resolve("lib/native"))) {
            if (CpuArchitecture.of(library).equals(Optional.of(machine))) {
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
        RuntimeImage runtime = new RuntimeImage(dir, jdk);
        if (isForeign()) {
            runtime.linkOrCopy(java.toAbsolutePath().normalize(), added, uncompressed);
        } else {
            runtime.link(added, uncompressed);
        }
        NativeLibraries libraries = new NativeLibraries(dir, added);
        libraries.choose(set);
        Optional<CpuArchitecture> machine = CpuArchitecture.ofJava(dir.resolve("runtime"));
        if (machine.isEmpty()) {
            return;
        }
        libraries.keep(machine.get());
        new SystemRequirements(dir).write(machine.get());
        if (!uncompressed && !isForeign()) {
            libraries.strip();
        }
    }
}
