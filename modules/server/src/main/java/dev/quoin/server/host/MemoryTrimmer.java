package dev.quoin.server.host;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.server.metrics.ProcFiles;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Returns memory to the operating system when the node becomes idle. After a period of load, the JVM keeps its enlarged
 * heap, and the C library keeps the memory that the storage engine has freed. Neither releases this memory until it is
 * asked to. Releasing takes tens of milliseconds, so this class waits for a quiet period.
 *
 * <p>A busy node trims the native heap whenever the process has grown. The C library reuses freed memory only for
 * threads of the same arena, so each thread that refills the engine's cache could otherwise add the cache's size.
 */
public final class MemoryTrimmer implements AutoCloseable {
    private static final long CHECK_NANOS = Duration.ofSeconds(2).toNanos();
    /** The share of one core above which a node counts as busy. */
    private static final double BUSY = 0.2;
    /** The number of consecutive idle checks before memory is released. */
    private static final int QUIET_CHECKS = 2;
    /**
     * The number of consecutive idle checks before memory is released a second time. By then, the buffer pools for
     * large responses have freed their unused chunks.
     */
    private static final int LATE_CHECKS = 12;

    /** The native heap is trimmed after the process has grown by 1/8, within these bounds. */
    private static final long MIN_GROWTH_BYTES = 8L << 20;

    private static final long MAX_GROWTH_BYTES = 64L << 20;

    private static final int INBOX = 2;

    private final Agent agent;
    private final Supplier<Duration> processorTime;
    private final DoubleSupplier residentBytes;
    private final Runnable release;
    private final Runnable trimNative;
    /** The lowest resident memory since growth last caused a trim. */
    private double lowest;

    private Duration before;
    /** Consecutive idle checks since the last load. */
    private int quiet = LATE_CHECKS;

    /**
     * Monitors a process.
     *
     * @param processorTime returns the CPU time used so far
     * @param residentBytes returns the resident memory without mapped files, or NaN if it is unknown
     * @param release shrinks the Java heap and the native heap
     * @param trimNative shrinks the native heap
     */
    MemoryTrimmer(
            Host host,
            Supplier<Duration> processorTime,
            DoubleSupplier residentBytes,
            Runnable release,
            Runnable trimNative) {
        this.processorTime = processorTime;
        this.release = release;
        this.residentBytes = residentBytes;
        this.trimNative = trimNative;
        lowest = residentBytes.getAsDouble();
        before = processorTime.get();
        agent = host.startAgent("spare-memory", INBOX, () -> {});
        agent.schedule(CHECK_NANOS, this::check);
    }

    /** Watches this process. Unless {@code releases} is set, it only trims the native heap. */
    public static MemoryTrimmer watch(Host host, boolean releases) {
        ProcessHandle self = ProcessHandle.current();
        return new MemoryTrimmer(
                host,
                () -> self.info().totalCpuDuration().orElse(Duration.ZERO),
                () -> ProcFiles.memoryBytes("RssAnon"),
                releases ? MemoryTrimmer::releaseNow : () -> {},
                NativeHeap::trim);
    }

    private void check() {
        boolean busy = processorTime.get().minus(before).toNanos() > BUSY * CHECK_NANOS;
        if (busy) {
            quiet = 0;
        } else if (quiet < LATE_CHECKS) {
            quiet++;
            if (quiet == QUIET_CHECKS) {
                release.run();
            } else if (quiet == LATE_CHECKS) {
                trimNative.run();
            }
        }
        trimIfGrown();
        // Exclude the release from the next interval. Collecting a large heap would count as load, and so cause the
        // next release.
        before = processorTime.get();
        agent.schedule(CHECK_NANOS, this::check);
    }

    private void trimIfGrown() {
        double resident = residentBytes.getAsDouble();
        lowest = Math.min(lowest, resident);
        if (resident - lowest > Math.clamp(lowest / 8, MIN_GROWTH_BYTES, MAX_GROWTH_BYTES)) {
            trimNative.run();
            lowest = residentBytes.getAsDouble();
        }
    }

    /** Shrinks the Java heap and the native heap. */
    private static void releaseNow() {
        System.gc();
        NativeHeap.trim();
    }

    @Override
    public void close() {
        agent.close();
    }
}
