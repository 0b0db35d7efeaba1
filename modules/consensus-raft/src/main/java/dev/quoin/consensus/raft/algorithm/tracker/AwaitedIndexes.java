package dev.quoin.consensus.raft.algorithm.tracker;

/**
 * A ring buffer of log indexes, in ascending order. For each index, a request on a follower is waiting until that index
 * is committed. If the buffer is full, new indexes are dropped. Dropping an index is harmless: the follower only learns
 * of the commit later.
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
