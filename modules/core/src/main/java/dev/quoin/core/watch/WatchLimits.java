package dev.quoin.core.watch;

import java.time.Duration;

/**
 * The bounds of the watch part.
 *
 * @param progressInterval how often an idle watch that asked for it is told how far it is; etcd's shortest is 100 ms
 * @param maxStreams streams at a time; further ones are refused
 * @param maxWatchesPerStream watches of a stream; further ones are refused
 * @param maxWatches watches of all streams; further ones are refused
 * @param fragmentBytes from this size on a response is split for watches that allow it
 * @param responseBytes about how much a response collects when it could hold several revisions
 * @param maxResponseBytes the largest response; a watch with a revision that is larger and may not be split ends
 * @param ringRevisions how many recent revisions stay in memory
 * @param ringBytes about how many bytes these may take
 * @param catchUpRevisions how many revisions a turn of catching up covers at most
 * @param catchUpBytes after how many bytes of events such a turn ends
 * @param catchUpWatches how many watches share such a turn at most
 * @param feedBatches how many applied batches may wait for the hub
 * @param feedBytes about how many bytes these may take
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
    /** What etcd adds to the largest request before it splits a response. */
    private static final int FRAGMENT_OVERHEAD = 512 << 10;

    /** The limit of a gRPC message, less some space for framing. */
    private static final int MAX_MESSAGE_BYTES = Integer.MAX_VALUE - 1024;

    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);

    /** Checks and completes. */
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

    /** What suits a server whose largest request has this many bytes. */
    public static WatchLimits forRequestsUpTo(int maxRequestBytes) {
        return of(maxRequestBytes, WatchOptions.DEFAULT.heapBytes());
    }

    /** The same, with what events may take on the heap. */
    public static WatchLimits of(int maxRequestBytes, long heapBytes) {
        // Every slow watcher may keep a response of its own.
        int responseBytes = (int) Math.clamp(heapBytes / 48, 64 << 10, 1 << 20);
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

    /** These limits with another interval, raised to the shortest where it is shorter. */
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

    /** Returns the size above which a revision from the store is read page by page, separately for each watch. */
    long largeRevisionBytes() {
        return feedBytes / 8;
    }

    /** Returns the heap for all large responses that are collected because their transport cannot stream them. */
    long collectedBytes() {
        return feedBytes;
    }

    private static void positive(long value, String name) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + " must be positive, but is " + value);
        }
    }
}
