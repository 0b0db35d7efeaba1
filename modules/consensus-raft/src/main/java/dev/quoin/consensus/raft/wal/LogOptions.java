package dev.quoin.consensus.raft.wal;

/**
 * The size settings of the log.
 *
 * @param segmentBytes the size at which a segment is closed; it may be exceeded by one batch
 * @param growthBytes the step by which a segment is extended ahead of writes
 * @param cacheBytes the size of the cache of recent entries
 * @param keptFiles the number of segment files above which obsolete ones are deleted
 */
public record LogOptions(long segmentBytes, int growthBytes, long cacheBytes, int keptFiles) {
    /** The default settings. */
    public static final LogOptions DEFAULT = new LogOptions(64L << 20, 1 << 20, 4L << 20, 5);

    /** Returns the free space that the log reserves on a nearly full volume for entries that free space. */
    public long keptFree() {
        return segmentBytes / 16;
    }

    /** Returns true if all files must be kept, even if the volume is full. */
    boolean keepsAll() {
        return keptFiles == Integer.MAX_VALUE;
    }

    /** Validates the sizes. */
    public LogOptions {
        if (segmentBytes < SegmentHeader.BYTES || growthBytes < SegmentHeader.BYTES || cacheBytes < 0) {
            throw new IllegalArgumentException("log sizes out of range: segment " + segmentBytes + ", growth "
                    + growthBytes + ", cache " + cacheBytes);
        }
    }
}
