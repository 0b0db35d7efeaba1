package dev.quoin.core.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how many keys remained after recent pages of lists, so that the next page need not count them again. The
 * keys at a committed revision never change, so writes invalidate nothing. Thread-safe.
 */
final class PageCounts {
    private static final int KEPT = 128;
    private static final int MAX_KEY_BYTES = 2 << 10;

    private final ArrayDeque<Count> recent = new ArrayDeque<>();

    /** The number of keys in a range at a revision. */
    record Count(KeyRange range, long revision, long keys) {}

    synchronized void add(Count count) {
        byte[] to = count.range.to();
        if (count.range.from().length <= MAX_KEY_BYTES && (to == null || to.length <= MAX_KEY_BYTES)) {
            if (recent.size() == KEPT) {
                recent.removeLast();
            }
            recent.addFirst(count);
        }
    }

    /** Returns the count of the smallest known range that contains this one and has the same end, or null. */
    synchronized @Nullable Count enclosing(KeyRange range, long revision) {
        Count best = null;
        for (Count count : recent) {
            if (count.revision == revision
                    && Arrays.equals(count.range.to(), range.to())
                    && Arrays.compareUnsigned(count.range.from(), range.from()) <= 0
                    && (best == null || Arrays.compareUnsigned(count.range.from(), best.range.from()) > 0)) {
                best = count;
            }
        }
        return best;
    }

    synchronized void clear() {
        recent.clear();
    }
}
