package dev.quoin.benchmarks.sample;

import java.util.List;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Keeps the items with the lowest ranks that fit into a byte limit. Random ranks make it a uniform sample. */
final class BoundedSample<T> {
    /** An upper estimate of the heap that an item needs in addition to its content. */
    private static final int OVERHEAD_BYTES = 200;

    private final TreeMap<Long, T> items = new TreeMap<>();
    private final long maxBytes;
    private final ToIntFunction<T> size;
    private long bytes;

    /** The lowest evicted rank. Admitting higher ranks into the freed space would favor small and late items. */
    private long rankLimit = Long.MAX_VALUE;

    private long firstRank = Long.MIN_VALUE;

    BoundedSample(long maxBytes, ToIntFunction<T> size) {
        this.maxBytes = maxBytes;
        this.size = size;
    }

    /** Offers an item, which replaces any item of the same rank. */
    void offer(long rank, T item) {
        if (rank < firstRank || rank >= rankLimit) {
            return;
        }
        remove(rank);
        items.put(rank, item);
        bytes += OVERHEAD_BYTES + size.applyAsInt(item);
        while (bytes > maxBytes && items.size() > 1) {
            rankLimit = items.lastKey();
            remove(rankLimit);
        }
    }

    void remove(long rank) {
        T item = items.remove(rank);
        if (item != null) {
            bytes -= OVERHEAD_BYTES + size.applyAsInt(item);
        }
    }

    /** Admits only the ranks that did not fit so far, for another pass. Returns false if there are none. */
    boolean moveToNextRanks() {
        firstRank = rankLimit;
        rankLimit = Long.MAX_VALUE;
        return firstRank < rankLimit;
    }

    /** Returns the items in the order of their ranks. */
    List<T> items() {
        return List.copyOf(items.values());
    }
}
