package dev.quoin.backend.support;

import java.io.File;
import java.nio.file.Path;

/** Computes the free space that a store may use on its volume. */
public final class Volume {
    /**
     * Space reserved for deletions and compaction. On a small volume, a fraction of the volume size is reserved
     * instead.
     */
    private static final long KEPT_BYTES = 32L << 20;

    private static final long KEPT_SHARE = 8;

    /** Larger than any store, and small enough for sums not to overflow. */
    private static final long UNKNOWN_BYTES = 1L << 48;

    private Volume() {}

    /**
     * Returns the free bytes of a directory's volume. If the volume cannot be queried, for example because the
     * directory is missing, returns a large number, so that the next write is attempted and reports the real error.
     */
    public static long usable(Path directory) {
        File file = directory.toFile();
        long usable = file.getUsableSpace();
        return usable == 0 && file.getTotalSpace() == 0 ? UNKNOWN_BYTES : usable;
    }

    /**
     * Returns the bytes available for new records, excluding the reserve for deletions, or 0 if only the reserve is
     * left.
     *
     * @param directory the store's directory
     * @param free free bytes inside the store's files, which are reused before the files grow
     */
    public static long room(Path directory, long free) {
        return Math.max(0, usable(directory) + free - kept(directory.toFile().getTotalSpace()));
    }

    /** Returns the bytes reserved for deletions, given the size of a volume or another size limit. */
    public static long kept(long size) {
        return Math.min(KEPT_BYTES, size / KEPT_SHARE);
    }
}
