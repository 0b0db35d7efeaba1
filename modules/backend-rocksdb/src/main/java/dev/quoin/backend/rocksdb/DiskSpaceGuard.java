package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import dev.quoin.api.support.SpaceReserve;
import dev.quoin.backend.support.Volume;
import java.nio.file.Path;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;

/**
 * Keeps RocksDB from running out of disk space. If a compaction fails for lack of space, the next flush fails too.
 * After a failed flush, RocksDB rejects all writes until a large amount of space is free. To prevent this, a compaction
 * is deferred if it does not fit on the disk. Deferring is not an error. Likewise, a flush starts only if it fits on
 * the disk.
 */
final class DiskSpaceGuard {
    /**
     * Space that compactions must leave free for flushes. On a small disk, 1/16 of the disk size is reserved instead.
     */
    private static final long KEPT_BYTES = 16L << 20;

    private static final long KEPT_SHARE = 16;

    /** If free space is below this multiple of the space reserved for flushes, compactions may have been deferred. */
    private static final long TIGHT_AT = 8;

    /**
     * The maximum size of a compaction step. RocksDB compacts about this many bytes before it deletes the replaced
     * files. On a small disk, the limit is 1/16 of the disk size instead.
     */
    private static final long MAX_COMPACTION_STEP = 1L << 30;

    private static final long SHARE_AT_ONCE = 16;

    /** Additional space reserved for compacting deletions. At most 1/8 of the disk. */
    private static final long KEPT_TO_COMPACT = 224L << 20;

    /** Allowance for the small files that a flush writes in addition to the data. */
    private static final long FLUSH_OVERHEAD = 1L << 20;

    /**
     * An offset that is added to two RocksDB settings: the space limit and the compaction buffer size. Flushes fail
     * once the space limit is reached, and the offset puts that limit out of reach. The offset does not affect
     * compactions, because compactions depend only on the difference between the two settings.
     */
    private static final long LIMIT_OFFSET = 1L << 50;

    /**
     * A commit waits for a flush once the unflushed data exceeds 1/32 of the disk size or 1/16 of the free space. This
     * matters on a small or nearly full disk, because a compaction can drop deleted data only after the deletions are
     * flushed.
     */
    private static final long DISK_DIVISOR = 32;

    private static final long FREE_SPACE_DIVISOR = 16;
    private static final long MIN_UNFLUSHED = 1L << 20;

    private final Path directory;
    private final SpaceReserve volume = new SpaceReserve("the volume of the store");
    private final SstFileManager files;
    private volatile long maxUnflushed;

    DiskSpaceGuard(Path directory, DBOptions database, NativeObjects natives) throws RocksDBException {
        this.directory = directory;
        this.files = natives.add(new SstFileManager(Env.getDefault()));
        database.setSstFileManager(files);
        files.setCompactionBufferSize(LIMIT_OFFSET + kept());
        refresh();
    }

    private long kept() {
        return Math.min(KEPT_BYTES, directory.toFile().getTotalSpace() / KEPT_SHARE);
    }

    private long usable() {
        return Volume.usable(directory);
    }

    /**
     * Reports the current free space to RocksDB. From then on, RocksDB adjusts that amount itself as it writes and
     * deletes files.
     */
    void refresh() {
        long usable = usable();
        files.setMaxAllowedSpaceUsage(LIMIT_OFFSET + files.getTotalSize() + usable);
        long max = Math.min(directory.toFile().getTotalSpace() / DISK_DIVISOR, usable / FREE_SPACE_DIVISOR);
        maxUnflushed = Math.max(MIN_UNFLUSHED, max);
    }

    /** Returns the maximum number of bytes that may be committed between two flushes. */
    long maxUnflushed() {
        return maxUnflushed;
    }

    /** Returns the maximum size of one compaction step. A step can be larger if its input files cannot be split. */
    long maxCompactionStep() {
        return Math.min(MAX_COMPACTION_STEP, directory.toFile().getTotalSpace() / SHARE_AT_ONCE);
    }

    /** Returns true if a compaction fits, of which about {@code left} bytes survive. */
    boolean fits(long left) {
        return needed(left) <= usable();
    }

    private long needed(long left) {
        return Math.min(left, 2 * maxCompactionStep()) + kept();
    }

    /**
     * Lifts the space limit before a full compaction, which runs in steps. Throws if too little space is free.
     *
     * @param left the estimated number of bytes that survive the compaction
     */
    void allow(long left) {
        if (!fits(left)) {
            throw new StorageException(
                    Kind.FULL,
                    directory + ": No space left on device: a compaction needs " + needed(left) + " bytes, and "
                            + usable() + " are free");
        }
        files.setMaxAllowedSpaceUsage(2 * LIMIT_OFFSET);
    }

    /**
     * Checks the free space before a flush.
     *
     * @throws StorageException of kind FULL if the given number of bytes does not fit
     */
    void requireFor(long flushed) {
        refresh();
        if (usable() < flushed + FLUSH_OVERHEAD) {
            throw new StorageException(
                    Kind.FULL,
                    directory + ": No space left on device: " + usable() + " bytes are free, and " + flushed
                            + " are waiting to be written");
        }
    }

    /**
     * Returns the bytes available for new records. This backend reserves more space than other backends do, because in
     * RocksDB even deletions take space until a compaction rewrites the surviving records.
     */
    long left() {
        long total = directory.toFile().getTotalSpace();
        return volume.available(Volume.usable(directory), Volume.kept(total) + Math.min(KEPT_TO_COMPACT, total / 8));
    }

    /** Returns the bytes that a deletion may write. It leaves half of the reserve to the compaction that follows. */
    long leftForDeletions() {
        return Math.max(left(), Volume.room(directory, 0) / 2);
    }

    /** Returns true if free space is so low that compactions may have been deferred. */
    boolean isTight() {
        return usable() < TIGHT_AT * kept();
    }
}
