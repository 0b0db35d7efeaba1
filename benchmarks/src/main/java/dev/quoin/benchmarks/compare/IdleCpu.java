package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.proc.ProcessUsage;
import dev.quoin.benchmarks.proc.ThreadGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Measures the CPU that a server uses without load. */
final class IdleCpu {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(50);
    private static final int MAX_SAMPLES = 60;
    private static final double QUIET_PERCENT = 15;

    private IdleCpu() {}

    /** Waits up to 3 s for the end of a server's background work. */
    static void awaitQuiet(ProcessUsage account) throws IOException {
        int samples = 1;
        while (percent(account, SAMPLE_INTERVAL) > QUIET_PERCENT && samples < MAX_SAMPLES) {
            samples++;
        }
    }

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
