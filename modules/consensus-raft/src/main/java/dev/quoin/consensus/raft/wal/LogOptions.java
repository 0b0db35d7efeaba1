package dev.quoin.consensus.raft.wal;

/**
 * The size settings of the log.
 *
 * @param segmentBytes the size at which a segment is closed; it may be exceeded by one batch
 * @param growthBytes the number of bytes by which a segment file grows at a time; the file grows before records are
 *     written to it
 * @param cacheBytes the size of the cache of recent entries
 * @param keptFiles the limit on the number of segment files; above this limit, obsolete segments are deleted
 */
public record LogOptions(long segmentBytes, int growthBytes, long cacheBytes, int keptFiles) {
    /** The default settings. */
    public static final LogOptions DEFAULT = new LogOptions(64L << 20, 1 << 20, 4L << 20, 5);

    /**
     * Returns the number of bytes that the log keeps in reserve. On a nearly full volume, the reserve lets the log
     * still append entries that free up space, such as deletions.
     */
    public long keptFree() {
        return segmentBytes / 16;
    }

    /** Returns true if all files must be kept, even if the volume is full. */
    boolean keepsAll() {
        return keptFiles == Integer.MAX_VALUE;
    }

    public LogOptions {
        if (segmentBytes < SegmentHeader.BYTES || growthBytes < SegmentHeader.BYTES || cacheBytes < 0) {
            throw new IllegalArgumentException("log sizes out of range: segment " + segmentBytes + ", growth "
                    + growthBytes + ", cache " + cacheBytes);
        }
    }
}
