package dev.quoin.benchmarks.proc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the resource usage of running PostgreSQL servers. Each connection and vacuum has its own process, whose
 * counters move to the parent when it exits.
 *
 * @param directories the data directories; empty for a store without a database
 */
public record Database(List<Path> directories) {
    private static final int ATTEMPTS = 100;

    private interface Counter {
        long read(Path process) throws IOException;
    }

    /** Returns the CPU time so far, including that of exited processes. */
    public long cpuNanos() throws IOException {
        return sum(process -> ProcStat.withExitedChildren(Files.readString(process.resolve("stat")))
                .nanos());
    }

    /** Returns the bytes sent to the storage layer so far, including those of exited processes. */
    public long writeBytes() throws IOException {
        return sum(process -> ProcessUsage.field(process.resolve("io"), "write_bytes:"));
    }

    /** Returns the proportional set size. A sum of resident sizes would count the shared buffers once per process. */
    public long proportionalBytes() throws IOException {
        return 1024 * sum(process -> ProcessUsage.field(process.resolve("smaps_rollup"), "Pss:"));
    }

    private long sum(Counter counter) throws IOException {
        long sum = 0;
        for (Path directory : directories) {
            long pid = Long.parseLong(
                    Files.readAllLines(directory.resolve("postmaster.pid")).getFirst());
            sum += sum(
                    counter,
                    ProcessHandle.of(pid)
                            .orElseThrow(() -> new IOException("PostgreSQL is not running in " + directory)));
        }
        return sum;
    }

    /** Starts over if a process exits meanwhile, because it could count twice or not at all. */
    private static long sum(Counter counter, ProcessHandle server) throws IOException {
        IOException failure = new IOException("the processes of PostgreSQL change too quickly to measure them");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Set<Path> processes = processes(server);
            try {
                long sum = 0;
                for (Path process : processes) {
                    sum += counter.read(process);
                }
                if (processes.stream().allMatch(Files::exists)) {
                    return sum;
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private static Set<Path> processes(ProcessHandle server) {
        return Stream.concat(Stream.of(server), server.children())
                .map(process -> Path.of("/proc", Long.toString(process.pid())))
                .collect(Collectors.toSet());
    }
}
