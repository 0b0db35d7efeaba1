package dev.quoin.server.metrics;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Reads how long the CPU limits of this process's cgroups have stopped it. Supports cgroup v1 and v2. */
final class CpuThrottling {
    private static final String V2_MICROS = "throttled_usec ";
    private static final String V1_NANOS = "throttled_time ";

    private CpuThrottling() {}

    /**
     * Returns the total of the process's cgroup and its ancestors, any of which may have the limit, or 0 without
     * cgroups.
     *
     * @param root the root of the file system
     */
    static long millis(Path root) {
        try {
            return read(root);
        } catch (InvalidPathException | NumberFormatException e) {
            // The locale cannot encode the group's name, or a sandbox imitates the files. The member must still run.
            return 0;
        }
    }

    private static long read(Path root) {
        long total = 0;
        for (String line : ProcFiles.lines(root.resolve("proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (fields.length < 3) {
                continue;
            }
            if (fields[1].isEmpty()) {
                total += sum(root.resolve("sys/fs/cgroup"), fields[2], V2_MICROS) / 1000;
            } else if (List.of(fields[1].split(",")).contains("cpu")) {
                total += sum(root.resolve("sys/fs/cgroup/cpu"), fields[2], V1_NANOS) / 1_000_000;
            }
        }
        return total;
    }

    /** A container may see only its own group, at the mount point, so missing directories are skipped. */
    private static long sum(Path mount, String group, String field) {
        long total = 0;
        Path directory = mount.resolve(group.replaceFirst("^/+", "")).normalize();
        for (; directory != null && directory.startsWith(mount); directory = directory.getParent()) {
            for (String line : ProcFiles.lines(directory.resolve("cpu.stat"))) {
                if (line.startsWith(field)) {
                    total += Long.parseLong(line.substring(field.length()).strip());
                }
            }
        }
        return total;
    }
}
