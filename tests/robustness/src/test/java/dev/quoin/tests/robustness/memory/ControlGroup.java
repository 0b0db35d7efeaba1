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

    private final Path folder;
    private final boolean second;

    private ControlGroup(Path folder, boolean second) {
        this.folder = folder;
        this.second = second;
    }

    /** Creates a cgroup, or returns empty if this user cannot create one. */
    static Optional<ControlGroup> create(int megabytes) {
        String name = "quoin-test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        boolean second = Files.exists(ROOT.resolve("cgroup.controllers"));
        ControlGroup group = new ControlGroup((second ? ROOT : ROOT.resolve("memory")).resolve(name), second);
        try {
            if (second) {
                Files.writeString(ROOT.resolve("cgroup.subtree_control"), "+memory");
            }
            Files.createDirectory(group.folder);
            Files.writeString(
                    group.folder.resolve(second ? "memory.max" : "memory.limit_in_bytes"),
                    Long.toString((long) megabytes << 20));
            return Optional.of(group);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Writes a wrapper script that runs a program in this cgroup. */
    Path launcher(Path folder, Path program) {
        try {
            Path launcher = folder.resolve("in-group");
            Files.writeString(launcher, """
                    #!/bin/sh
                    echo $$ >'%s/cgroup.procs' || exit 99
                    exec '%s' "$@"
                    """.formatted(this.folder, program));
            return Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of OOM kills in this cgroup. */
    long killed() {
        return number(second ? "memory.events" : "memory.oom_control", "oom_kill ");
    }

    /** Returns the anonymous memory of this cgroup in MiB. */
    long anonymousMib() {
        return number("memory.stat", second ? "anon " : "rss ") >> 20;
    }

    private long number(String file, String line) {
        try {
            return Files.readAllLines(folder.resolve(file)).stream()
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
        while (!folder.toFile().delete() && Files.exists(folder)) {
            LockSupport.parkNanos(TICK_NANOS);
        }
    }
}
