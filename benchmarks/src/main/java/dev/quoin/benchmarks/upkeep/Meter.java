package dev.quoin.benchmarks.upkeep;

import dev.quoin.benchmarks.http2.BlockingCall;
import dev.quoin.benchmarks.proc.ProcessUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Sums the resources that server processes use during one row. Not thread-safe. */
final class Meter {
    private static final Duration IDLE_WINDOW = Duration.ofMillis(200);
    private static final double IDLE_CORES = 0.1;

    private final Map<Long, Reading> latest = new HashMap<>();
    private long cpuNanos;
    private long writtenBytes;
    private long peakBytes;

    private record Reading(long cpuNanos, long writtenBytes) {}

    /** Adds a process that has just started. */
    void add(long pid) {
        latest.put(pid, new Reading(0, 0));
    }

    /** Reads all processes. One that has exited keeps its last reading. */
    void sample() {
        latest.keySet().removeIf(pid -> ProcessHandle.of(pid).isEmpty());
        latest.replaceAll((pid, before) -> {
            ProcessUsage process = new ProcessUsage(pid, false);
            try {
                Reading now = new Reading(process.cpuNanos(), process.writeBytes());
                peakBytes = Math.max(peakBytes, process.peakResident());
                cpuNanos += now.cpuNanos() - before.cpuNanos();
                writtenBytes += now.writtenBytes() - before.writtenBytes();
                return now;
            } catch (IOException | IllegalArgumentException exiting) {
                return before;
            }
        });
    }

    void reset() throws IOException {
        sample();
        for (long pid : latest.keySet()) {
            new ProcessUsage(pid, false).resetPeak();
        }
        cpuNanos = 0;
        writtenBytes = 0;
        peakBytes = 0;
    }

    /** Waits until the processes have been idle for the given number of consecutive windows. */
    void awaitIdle(int windows) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        sample();
        for (int idle = 0; idle < windows; ) {
            if (System.nanoTime() - begun > BlockingCall.LIMIT.toNanos()) {
                throw new IOException("the members do not become idle");
            }
            long before = cpuNanos;
            Thread.sleep(IDLE_WINDOW);
            sample();
            double cores = (double) (cpuNanos - before) / (double) IDLE_WINDOW.toNanos();
            idle = cores > IDLE_CORES * latest.size() ? 0 : idle + 1;
        }
    }

    long cpuNanos() {
        return cpuNanos;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    /** Returns the peak resident size of the largest process. */
    long peakBytes() {
        return peakBytes;
    }
}
