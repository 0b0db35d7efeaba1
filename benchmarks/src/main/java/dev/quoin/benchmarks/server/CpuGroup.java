package dev.quoin.benchmarks.server;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;

/** A cgroup with a CPU quota, like that of a container with a CPU limit. Supports cgroup v1 and v2. */
final class CpuGroup implements Closeable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    /** The default period of the kernel and of the kubelet. */
    private static final long PERIOD_MICROS = 100_000;

    private final Path directory;

    CpuGroup(double cores) throws IOException {
        boolean isV2 = Files.exists(ROOT.resolve("cgroup.controllers"));
        directory = (isV2 ? ROOT : ROOT.resolve("cpu")).resolve("quoin-bench-" + UUID.randomUUID());
        String quota = Long.toString(Math.round(cores * PERIOD_MICROS));
        try {
            Files.createDirectory(directory);
            Files.writeString(
                    directory.resolve(isV2 ? "cpu.max" : "cpu.cfs_quota_us"), quota, StandardOpenOption.WRITE);
        } catch (IOException e) {
            close();
            throw new IOException("--cpu-limit needs root and the cgroup controller cpu: " + e, e);
        }
    }

    /** Returns a command prefix that joins the group first, so that the runtime sizes its threads for the quota. */
    List<String> prefix() {
        return List.of(
                "sh",
                "-c",
                "echo $$ >\"$0\" && exec \"$@\"",
                directory.resolve("cgroup.procs").toString());
    }

    /** Removes the group. Its processes must have exited. */
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(directory);
    }
}
