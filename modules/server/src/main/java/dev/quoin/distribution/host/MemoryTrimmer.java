package dev.quoin.distribution.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Gives memory back to the system once a node has little to do. After load, the JVM keeps a heap as large as its
 * garbage was, and the C library keeps what the storage engine freed; both let go only when they are asked. It takes
 * some tens of milliseconds, so it waits for a quiet moment.
 */
public final class MemoryTrimmer implements AutoCloseable {
    private static final long CHECK_NANOS = Duration.ofSeconds(2).toNanos();
    /** The share of one core above which a node counts as busy. */
    private static final double BUSY = 0.2;
    /** So many checks in a row must find little to do. */
    private static final int QUIET_CHECKS = 2;
    /** After so many checks, the pools for large answers have freed their unused pieces. */
    private static final int LATE_CHECKS = 12;

    private static final int INBOX = 2;

    private final Agent agent;
    private final Supplier<Duration> processorTime;
    private final Runnable release;
    private final Runnable releaseLate;
    private Duration before;
    /** Checks in a row that found little to do, counted from the last load. */
    private int quiet = LATE_CHECKS;

    /**
     * Watches a process.
     *
     * @param processorTime what the process has used so far
     * @param release gives memory back
     * @param releaseLate gives back what became free since then
     */
    MemoryTrimmer(Host host, Supplier<Duration> processorTime, Runnable release, Runnable releaseLate) {
        this.processorTime = processorTime;
        this.release = release;
        this.releaseLate = releaseLate;
        before = processorTime.get();
        agent = host.startAgent("spare-memory", INBOX, () -> {});
        agent.schedule(CHECK_NANOS, this::check);
    }

    /** Watches this process. */
    public static MemoryTrimmer watch(Host host) {
        ProcessHandle self = ProcessHandle.current();
        return new MemoryTrimmer(
                host,
                () -> self.info().totalCpuDuration().orElse(Duration.ZERO),
                MemoryTrimmer::releaseNow,
                NativeHeap::trim);
    }

    private void check() {
        Duration now = processorTime.get();
        boolean busy = now.minus(before).toNanos() > BUSY * CHECK_NANOS;
        before = now;
        if (busy) {
            quiet = 0;
        } else if (quiet < LATE_CHECKS) {
            quiet++;
            if (quiet == QUIET_CHECKS) {
                release.run();
            } else if (quiet == LATE_CHECKS) {
                releaseLate.run();
            }
        }
        agent.schedule(CHECK_NANOS, this::check);
    }

    /** Gives back what can be given back now. */
    private static void releaseNow() {
        System.gc();
        NativeHeap.trim();
    }

    @Override
    public void close() {
        agent.close();
    }
}
