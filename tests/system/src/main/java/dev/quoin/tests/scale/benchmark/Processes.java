package dev.quoin.tests.scale.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the resource usage of a group of processes from {@code /proc}. Each value is the total of the group. */
record Processes(List<Long> pids) {

    /** Returns the user and system CPU time, with a resolution of 10 ms per process. */
    double cpuSeconds() throws IOException {
        long nanos = 0;
        for (long pid : pids) {
            nanos += ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow(() -> new IOException("process " + pid + " has exited"))
                    .toNanos();
        }
        return nanos / 1e9;
    }

    /** Returns the bytes that the processes have dirtied in the page cache or written directly. */
    long writeBytes() throws IOException {
        return sum("io", "write_bytes:");
    }

    double residentMib() throws IOException {
        return sum("status", "VmRSS:") / 1024.0;
    }

    private long sum(String file, String field) throws IOException {
        long sum = 0;
        for (long pid : pids) {
            Path path = Path.of("/proc/" + pid, file);
            String line = Files.readAllLines(path).stream()
                    .filter(candidate -> candidate.startsWith(field))
                    .findFirst()
                    .orElseThrow(() -> new IOException("no " + field + " in " + path));
            sum += Long.parseLong(line.replaceAll("[^0-9]", ""));
        }
        return sum;
    }
}
