package dev.quoin.backend.lmdb.page;

import java.util.BitSet;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * A sparse set of 64-bit page numbers. Uses one bitmap per range, so a few pages of a large file take little memory.
 */
final class PageSet {
    private static final int RUN_BITS = 16;
    private static final int IN_RUN = (1 << RUN_BITS) - 1;

    private final TreeMap<Long, BitSet> runs = new TreeMap<>();

    void add(long page) {
        runs.computeIfAbsent(page >>> RUN_BITS, run -> new BitSet()).set((int) page & IN_RUN);
    }

    void addAll(PageSet others) {
        others.runs.forEach(
                (run, pages) -> runs.computeIfAbsent(run, none -> new BitSet()).or(pages));
    }

    boolean contains(long page) {
        BitSet run = runs.get(page >>> RUN_BITS);
        return run != null && run.get((int) page & IN_RUN);
    }

    /** Visits the pages that are not in the other set, in ascending order. */
    void forEachNotIn(PageSet others, LongConsumer taker) {
        runs.forEach((run, pages) -> {
            for (int i = pages.nextSetBit(0); i >= 0; i = pages.nextSetBit(i + 1)) {
                long page = (run << RUN_BITS) + i;
                if (!others.contains(page)) {
                    taker.accept(page);
                }
            }
        });
    }
}
