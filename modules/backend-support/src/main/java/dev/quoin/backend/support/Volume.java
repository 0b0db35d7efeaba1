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

    private Volume() {}

    /**
     * Returns the bytes available for new records, excluding the reserve for deletions, or 0 if only the reserve is
     * left.
     *
     * @param directory the store's directory
     * @param free free bytes inside the store's files, which are reused before the files grow
     */
    public static long room(Path directory, long free) {
        File folder = directory.toFile();
        return Math.max(0, folder.getUsableSpace() + free - kept(folder.getTotalSpace()));
    }

    /** Returns the bytes reserved for deletions, given the size of a volume or another size limit. */
    public static long kept(long size) {
        return Math.min(KEPT_BYTES, size / KEPT_SHARE);
    }
}
