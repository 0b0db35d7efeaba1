package dev.quoin.api.storage;

/**
 * Statistics of a store. Sizes are in bytes and times in nanoseconds. Times and counts are cumulative since the store
 * was opened.
 *
 * <p>{@link #UNKNOWN} marks a value that an engine does not track. Quotas depend on {@code diskBytes} and
 * {@code inUseBytes}, so every engine must report these two values. They may be estimates.
 *
 * @param diskBytes the size of the files
 * @param inUseBytes the part of {@code diskBytes} that the live records need
 * @param reclaimableBytes the space that {@link StorageBackend#reclaim} would give back, or an estimate
 * @param commits the number of transactions that were committed
 * @param commitNanos the time spent in commits
 * @param syncs the number of syncs
 * @param syncNanos the time spent in syncs
 * @param memoryBytes the memory held outside the Java heap
 */
public record StorageStats(
        long diskBytes,
        long inUseBytes,
        long reclaimableBytes,
        long commits,
        long commitNanos,
        long syncs,
        long syncNanos,
        long memoryBytes) {
    /** Marks a value that the engine does not track. */
    public static final long UNKNOWN = -1;

    /** Checks that the two mandatory sizes are known. */
    public StorageStats {
        if (diskBytes < 0 || inUseBytes < 0) {
            throw new IllegalArgumentException("a store must report its size: " + diskBytes + ", " + inUseBytes);
        }
    }
}
