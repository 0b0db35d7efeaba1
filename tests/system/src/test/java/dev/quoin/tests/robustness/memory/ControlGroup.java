package dev.quoin.tests.robustness.memory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** A cgroup (v1 or v2) with a memory limit that the OOM killer enforces. Only root can create one. */
final class ControlGroup implements AutoCloseable {
    static final String NOT_ALLOWED = "this user may not make a control group for memory";

    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long TICK_NANOS = 20_000_000;

    private final Path directory;
    private final boolean v2;

    private ControlGroup(Path directory, boolean v2) {
        this.directory = directory;
        this.v2 = v2;
    }

    /** Creates a cgroup, or returns empty if this user cannot create one. */
    static Optional<ControlGroup> create(int megabytes) {
        String name = "quoin-test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        boolean v2 = Files.exists(ROOT.resolve("cgroup.controllers"));
        ControlGroup group = new ControlGroup((v2 ? ROOT : ROOT.resolve("memory")).resolve(name), v2);
        try {
            if (v2) {
                Files.writeString(ROOT.resolve("cgroup.subtree_control"), "+memory");
            }
            Files.createDirectory(group.directory);
            Files.writeString(
                    group.directory.resolve(v2 ? "memory.max" : "memory.limit_in_bytes"),
                    Long.toString((long) megabytes << 20));
            return Optional.of(group);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Writes a wrapper script that runs a program in this cgroup. */
    Path launcher(Path directory, Path program) {
        try {
            Path launcher = directory.resolve("in-group");
            Files.writeString(launcher, """
                    #!/bin/sh
                    echo $$ >'%s/cgroup.procs' || exit 99
                    exec '%s' "$@"
                    """.formatted(this.directory, program));
            return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of OOM kills in this cgroup. */
    long killed() {
        return number(v2 ? "memory.events" : "memory.oom_control", "oom_kill ");
    }

    /** Returns the anonymous memory of this cgroup in MiB. */
    long anonymousMib() {
        return number("memory.stat", v2 ? "anon " : "rss ") >> 20;
    }

    private long number(String file, String line) {
        try {
            return Files.readAllLines(directory.resolve(file)).stream()
                    .filter(text -> text.startsWith(line))
                    .mapToLong(text -> Long.parseLong(text.substring(line.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        // The kernel removes a process from the cgroup some time after it exits.
        while (!directory.toFile().delete() && Files.exists(directory)) {
            LockSupport.parkNanos(TICK_NANOS);
        }
    }
}
