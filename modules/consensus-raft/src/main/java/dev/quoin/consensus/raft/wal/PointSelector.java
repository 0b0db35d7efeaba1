package dev.quoin.consensus.raft.wal;

import org.jspecify.annotations.Nullable;

/**
 * Selects the entries whose file positions are indexed. Entries must be passed in the order in which they are stored.
 */
final class PointSelector {
    private @Nullable OpenSegment segment;
    private long lastIndex;
    private long lastPosition;

    /**
     * Returns a point that records an entry's file position, or null if none is needed. No point is needed if the entry
     * directly follows the previous entry and is close to the last point.
     */
    LogIndex.@Nullable Point next(long index, OpenSegment in, long position, int crcBefore) {
        boolean continues = in == segment && index == lastIndex + 1;
        segment = in;
        lastIndex = index;
        if (continues && position - lastPosition < LogIndex.POINT_SPACING) {
            return null;
        }
        lastPosition = position;
        return new LogIndex.Point(index, in, position, crcBefore);
    }

    /** Forces a new point for the next entry. */
    void interrupt() {
        segment = null;
    }
}
