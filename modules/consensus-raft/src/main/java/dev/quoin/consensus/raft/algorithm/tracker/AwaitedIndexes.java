package dev.quoin.consensus.raft.algorithm.tracker;

/**
 * The indexes whose commit a follower's requests wait for, in ascending order. If the ring is full, new indexes are
 * dropped, which only delays their commit notification.
 */
final class AwaitedIndexes {
    private static final int CAPACITY = 64;

    private final long[] ring = new long[CAPACITY];
    private int first;
    private int size;

    void add(long index) {
        if (size < CAPACITY) {
            ring[(first + size++) % CAPACITY] = index;
        }
    }

    /** Discards the indexes up to the given one. Returns the next index, or {@code Long.MAX_VALUE} if there is none. */
    long firstAfter(long index) {
        while (size > 0 && ring[first] <= index) {
            first = (first + 1) % CAPACITY;
            size--;
        }
        return size == 0 ? Long.MAX_VALUE : ring[first];
    }
}
