package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.proc.ThreadGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Measures the CPU that a server uses without load. */
final class IdleCpu {
    private IdleCpu() {}

    /** Waits for the given time and returns the server's CPU usage during it, as a percentage of one core. */
    static double percent(ProcessUsage account, Duration time) throws IOException {
        // Use per-thread counters: the per-process counter is too coarse for an idle server.
        Map<String, Long> before = account.cpuNanosByThread();
        long start = System.nanoTime();
        rest(time);
        long used = ThreadGroups.used(before, account.cpuNanosByThread()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return 100.0 * used / (System.nanoTime() - start);
    }

    static void rest(Duration time) throws IOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
