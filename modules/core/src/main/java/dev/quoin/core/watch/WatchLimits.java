package dev.quoin.core.watch;

import dev.quoin.core.tuning.Tuning;
import java.time.Duration;

/**
 * The limits of the watch service.
 *
 * @param progressInterval the interval between progress notifications for an idle watch; at least 100 ms, as in etcd
 * @param maxStreams the maximum number of open streams; further ones are refused
 * @param maxWatchesPerStream the maximum number of watches per stream; further ones are refused
 * @param maxWatches the maximum number of watches on all streams; further ones are refused
 * @param fragmentBytes the size at which a response is split for watches that allow fragments
 * @param responseBytes the target size of a response that holds several revisions
 * @param maxResponseBytes the maximum response size; a watch is canceled if a revision is larger and cannot be split
 * @param ringRevisions the maximum number of recent revisions in memory
 * @param ringBytes the approximate size limit of those revisions
 * @param catchUpRevisions the maximum number of revisions per catch-up turn
 * @param catchUpBytes the total size of events after which a catch-up turn ends
 * @param catchUpWatches the maximum number of watches that share a catch-up turn
 * @param feedBatches the maximum number of applied batches queued for the hub
 * @param feedBytes the approximate size limit of those batches
 */
public record WatchLimits(
        Duration progressInterval,
        int maxStreams,
        int maxWatchesPerStream,
        int maxWatches,
        int fragmentBytes,
        int responseBytes,
        int maxResponseBytes,
        int ringRevisions,
        long ringBytes,
        int catchUpRevisions,
        long catchUpBytes,
        int catchUpWatches,
        int feedBatches,
        long feedBytes) {
    /** The margin that etcd adds to the maximum request size to get the fragment size. */
    private static final int FRAGMENT_OVERHEAD = 512 << 10;

    /** The limit of a gRPC message, less some space for framing. */
    private static final int MAX_MESSAGE_BYTES = Integer.MAX_VALUE - 1024;

    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);

    /** Validates the limits. A progress interval below the minimum is raised to the minimum. */
    public WatchLimits {
        if (progressInterval.compareTo(SHORTEST_INTERVAL) < 0) {
            progressInterval = SHORTEST_INTERVAL;
        }
        positive(maxStreams, "maxStreams");
        positive(maxWatchesPerStream, "maxWatchesPerStream");
        positive(maxWatches, "maxWatches");
        positive(fragmentBytes, "fragmentBytes");
        positive(responseBytes, "responseBytes");
        positive(maxResponseBytes, "maxResponseBytes");
        positive(ringRevisions, "ringRevisions");
        positive(ringBytes, "ringBytes");
        positive(catchUpRevisions, "catchUpRevisions");
        positive(catchUpBytes, "catchUpBytes");
        positive(catchUpWatches, "catchUpWatches");
        positive(feedBatches, "feedBatches");
        positive(feedBytes, "feedBytes");
    }

    /** Returns the limits for a maximum request size and a heap budget for events. */
    public static WatchLimits of(int maxRequestBytes, long heapBytes) {
        // Keep responses small relative to the heap budget, because every slow watcher may hold its own response in
        // memory.
        int responseBytes = Math.clamp(heapBytes / 48, 64 << 10, 1 << 20);
        return new WatchLimits(
                Duration.ofMinutes(10),
                100_000,
                1_000_000,
                4_000_000,
                Math.addExact(maxRequestBytes, FRAGMENT_OVERHEAD),
                responseBytes,
                MAX_MESSAGE_BYTES,
                8192,
                heapBytes / 3,
                1000,
                responseBytes,
                1024,
                1024,
                heapBytes - heapBytes / 3);
    }

    /** Returns a copy with another progress interval, which is raised to the minimum if needed. */
    public WatchLimits withProgressInterval(Duration interval) {
        return new WatchLimits(
                interval,
                maxStreams,
                maxWatchesPerStream,
                maxWatches,
                fragmentBytes,
                responseBytes,
                maxResponseBytes,
                ringRevisions,
                ringBytes,
                catchUpRevisions,
                catchUpBytes,
                catchUpWatches,
                feedBatches,
                feedBytes);
    }

    /**
     * Returns the size above which a revision counts as large. A large revision is read from the store page by page,
     * separately for each watch.
     */
    long largeRevisionBytes() {
        return feedBytes / 8;
    }

    /**
     * Returns the total heap budget for large responses that are collected in memory. A response must be collected if
     * its transport cannot stream it.
     */
    long collectedBytes() {
        return feedBytes;
    }

    /**
     * Returns the total size of the requests that may wait for the hub. Two requests of the maximum size always fit.
     */
    long queuedRequestBytes() {
        return Math.max(feedBytes / 2, 2L * Math.max(fragmentBytes, FRAGMENT_OVERHEAD));
    }

    /** Returns a copy whose batch sizes do not exceed those of the tuning. */
    public WatchLimits tuned(Tuning tuning) {
        return new WatchLimits(
                progressInterval,
                maxStreams,
                maxWatchesPerStream,
                maxWatches,
                fragmentBytes,
                Math.min(responseBytes, tuning.chunkBytes()),
                maxResponseBytes,
                Math.min(ringRevisions, tuning.watchRevisions()),
                ringBytes,
                Math.min(catchUpRevisions, tuning.watchRevisions()),
                Math.min(catchUpBytes, tuning.chunkBytes()),
                Math.min(catchUpWatches, tuning.watchTurn()),
                Math.min(feedBatches, tuning.watchRevisions()),
                feedBytes);
    }

    private static void positive(long value, String name) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, but is " + value);
        }
    }
}
