package dev.quoin.backend.rocksdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.backend.support.Meter;
import dev.quoin.backend.support.StorageErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Statistics, checkpoints and space reclamation. */
final class Maintenance {
    /** Minimum table size for which a compaction to free space is worthwhile. */
    private static final long MIN_COMPACTED_BYTES = 2L << 20;

    /** A sync may hold up the writer, so scans that end in a refusal get at most a tenth of the time. */
    private static final int REST_PER_SCAN = 9;

    private final RocksdbStore store;
    private final Cache cache;
    private final long filterBytes;
    private final DiskSpaceGuard diskSpace;
    private final DiscardedRanges discards;
    private final RemainingRows remainingRows;

    private final Map<ColumnFamilyHandle, Rewrite> lastRewrites = new ConcurrentHashMap<>();
    private final Map<ColumnFamilyHandle, Long> restEnds = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final List<CompactRangeOptions> running = new ArrayList<>();

    @GuardedBy("this")
    private boolean stopped;

    /** A full compaction of a table, with the store's horizon before it, and the deletions that it had to keep. */
    private record Rewrite(long horizon, long deletions) {}

    Maintenance(RocksdbStore store, NativeOptions options, DiscardedRanges discards) {
        this.discards = discards;
        this.store = store;
        this.cache = options.cache;
        this.filterBytes = options.memtableFilterBytes;
        this.diskSpace = options.diskSpace;
        this.remainingRows = new RemainingRows(store, options, discards, this::isStopped);
    }

    /** Estimates the bytes that a flush would write, excluding records that were deleted before the flush. */
    long unflushed() throws RocksDBException {
        long bytes = 0;
        for (ColumnFamilyHandle family : store.families().all()) {
            bytes += LiveDataEstimate.ofMemtables(store.db(), family, filterBytes)
                    .left();
        }
        return bytes;
    }

    /**
     * If the disk is nearly full, compacts every table that consists mostly of deleted records. This is worthwhile even
     * though a RocksDB compaction briefly needs extra space. Superseded key versions have their own tables, and a
     * history compaction deletes records from those tables. Compacting those tables therefore immediately returns the
     * freed space to the file system.
     */
    void compactIfDiskIsTight() {
        if (!diskSpace.isTight()) {
            return;
        }
        for (ColumnFamilyHandle family : store.families().all()) {
            try {
                if (isMostlyDeleted(family, discards.remainder(family))) {
                    compactDiscardedRanges();
                    // The remainder is a guess, and a view may still keep it.
                    if (isMostlyDeleted(family, discards.droppableBytes(family)) && mayDropMore(family)) {
                        reclaimInSync(family);
                    }
                }
            } catch (RocksDBException e) {
                throw store.error(e);
            } catch (StorageException e) {
                if (e.kind() != StorageException.Kind.FULL) {
                    throw e;
                }
                // The next sync retries. By then, more data may be deleted or more space may be free.
            }
        }
    }

    private void reclaimInSync(ColumnFamilyHandle family) throws RocksDBException {
        Long restEnd = restEnds.get(family);
        if (restEnd != null && System.nanoTime() - restEnd < 0) {
            return;
        }
        long scanned = remainingRows.scanNanos();
        try {
            reclaim(List.of(family), Duration.ZERO);
        } catch (StorageException e) {
            restEnds.put(family, System.nanoTime() + REST_PER_SCAN * (remainingRows.scanNanos() - scanned));
            throw e;
        }
    }

    private boolean isMostlyDeleted(ColumnFamilyHandle family, long discarded) throws RocksDBException {
        LiveDataEstimate files = LiveDataEstimate.ofFiles(store.db(), family);
        return files.bytes() > MIN_COMPACTED_BYTES && files.left() - discarded < files.bytes() / 2;
    }

    /** While one view stays open, a compaction can drop only the rows that were written and deleted after it. */
    private boolean mayDropMore(ColumnFamilyHandle family) throws RocksDBException {
        Rewrite last = lastRewrites.get(family);
        return last == null || last.horizon != store.horizon() || deletions(family) > 2 * last.deletions;
    }

    private long deletions(ColumnFamilyHandle family) throws RocksDBException {
        return LiveDataEstimate.ofFiles(store.db(), family).deletions();
    }

    /** Frees the discarded blobs, whose size can only be guessed. This copies no blobs, so it needs little space. */
    private void compactDiscardedRanges() throws RocksDBException {
        discards.compactRemainders((family, range) -> {
            long left = discards.tableBytesOutside(family, range);
            if (!diskSpace.fits(left)) {
                return false;
            }
            try {
                diskSpace.allow(left);
                return compactDiscarded(family, range);
            } finally {
                diskSpace.refresh();
            }
        });
    }

    /** Compacts a discarded range. Returns false if a write stall or a view prevents that. */
    boolean compactDiscarded(ColumnFamilyHandle family, DiscardedRanges.KeyRange range) throws RocksDBException {
        boolean isDroppable = discards.writeTombstone(family) && discards.awaitDroppable(family);
        if (isDroppable) {
            compact(family, range.from(), range.to());
        }
        return isDroppable;
    }

    StorageStats stats(Meter commits, Meter syncs) {
        try {
            RocksDB db = store.db();
            long memtables = db.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
            long tables = db.getAggregatedLongProperty("rocksdb.total-sst-files-size");
            long blobs = db.getAggregatedLongProperty("rocksdb.total-blob-file-size");
            long files = tables + blobs;
            long live = Math.min(tables, db.getAggregatedLongProperty("rocksdb.estimate-live-data-size"))
                    + Math.max(0, blobs - db.getAggregatedLongProperty("rocksdb.live-blob-file-garbage-size"));
            long readers = db.getAggregatedLongProperty("rocksdb.estimate-table-readers-mem");
            // Assume that unflushed data will take as much space on disk as it takes in the memtables. Subtract the
            // memtables' Bloom filters, which are not data.
            long unflushed = Math.max(0, memtables - filterBytes * filters(db));
            return new StorageStats(
                    files + unflushed,
                    live + unflushed,
                    files - live,
                    commits.count(),
                    commits.nanos(),
                    syncs.count(),
                    syncs.nanos(),
                    Math.max(cache.getUsage(), memtables) + readers);
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    /** Returns the number of non-empty memtables, each of which has a Bloom filter. */
    private long filters(RocksDB db) throws RocksDBException {
        long filters = 0;
        for (ColumnFamilyHandle family : store.families().all()) {
            filters += db.getLongProperty(family, "rocksdb.num-immutable-mem-table");
            filters += db.getLongProperty(family, "rocksdb.num-entries-active-mem-table") > 0 ? 1 : 0;
        }
        return filters;
    }

    /** Creates a checkpoint of the flushed state. */
    void checkpoint(Path target, long durableIndex) {
        Path absolute = target.toAbsolutePath().normalize();
        if (Files.exists(absolute)) {
            throw new StorageException(StorageException.Kind.IO, absolute + ": already exists");
        }
        try (Checkpoint checkpoint = Checkpoint.create(store.db())) {
            checkpoint.createCheckpoint(absolute.toString());
            DurableMark.create(absolute, durableIndex);
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    /** Checks that all files exist, and verifies the checksums of all blocks without decompressing them. */
    void verifyFiles() {
        try {
            for (String name : store.db().getLiveFiles(false).files) {
                Path file = Path.of(store.directory().toString(), name);
                if (name.endsWith(".blob") && !Files.exists(file)) {
                    throw StorageErrors.corrupt(file, "missing");
                }
            }
            store.db().verifyChecksum();
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    void reclaim() {
        try {
            // A store that was just opened has not synced yet.
            discards.unlink();
            compactDiscardedRanges();
            reclaim(store.families().all());
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    /** Compacts whole tables, and copies their live blobs to new files. */
    void reclaim(List<ColumnFamilyHandle> families) throws RocksDBException {
        reclaim(families, DiscardedRanges.READ_GRACE);
    }

    private void reclaim(List<ColumnFamilyHandle> families, Duration readGrace) throws RocksDBException {
        if (!diskSpace.fits(left(families, true, readGrace))) {
            for (ColumnFamilyHandle family : families) {
                discards.writeTombstone(family);
                discards.awaitDroppable(family);
            }
            // Only a compaction shows which blobs are obsolete.
            rewrite(families, false, readGrace);
        }
        rewrite(families, true, readGrace);
    }

    /** Estimates the bytes that a compaction writes. Counts of rows say nothing about the size of their blobs. */
    private long left(List<ColumnFamilyHandle> families, boolean copiesBlobs, Duration readGrace)
            throws RocksDBException {
        RocksDB db = store.db();
        long left = 0;
        for (ColumnFamilyHandle family : families) {
            long blobs = copiesBlobs
                    ? db.getLongProperty(family, "rocksdb.live-blob-file-size")
                            - db.getLongProperty(family, "rocksdb.live-blob-file-garbage-size")
                    : 0;
            left += remainingRows.bytes(family, blobs, readGrace) + blobs;
        }
        return left;
    }

    private void rewrite(List<ColumnFamilyHandle> families, boolean copiesBlobs, Duration readGrace)
            throws RocksDBException {
        try {
            diskSpace.allow(left(families, copiesBlobs, readGrace));
            for (ColumnFamilyHandle family : families) {
                if (!discards.writeTombstone(family)) {
                    // The compaction ends the write stall that has blocked the tombstone.
                    compact(family, null, null);
                    discards.writeTombstone(family);
                }
                long horizon = store.horizon();
                collectBlobs(family, copiesBlobs);
                try {
                    compact(family, null, null);
                } finally {
                    collectBlobs(family, false);
                }
                lastRewrites.put(family, new Rewrite(horizon, deletions(family)));
            }
        } finally {
            diskSpace.refresh();
        }
    }

    /**
     * Enables or disables garbage collection of blob files. With garbage collection, compactions copy the live values
     * out of old blob files and delete those files. Without garbage collection, a blob file is deleted only when its
     * last value is deleted. The tables of superseded versions need no garbage collection. Their values are deleted in
     * the order in which they were written, so old blob files become empty on their own.
     */
    private void collectBlobs(ColumnFamilyHandle family, boolean collect) throws RocksDBException {
        if (store.db().getLongProperty(family, "rocksdb.total-blob-file-size") > 0) {
            store.db()
                    .setOptions(
                            family,
                            MutableColumnFamilyOptions.builder()
                                    .setEnableBlobGarbageCollection(collect)
                                    .setBlobGarbageCollectionAgeCutoff(1)
                                    .build());
        }
    }

    /** Flushes and compacts a range of a table, down to the last level. A null bound is the table's end. */
    void compact(ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] to) throws RocksDBException {
        try (CompactRangeOptions options = new CompactRangeOptions()) {
            options.setExclusiveManualCompaction(false)
                    .setAllowWriteStall(true) // waiting for the end of a stall cannot be canceled
                    .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
            if (!start(options)) {
                return;
            }
            try {
                store.db().compactRange(family, from, to, options);
            } catch (RocksDBException e) {
                if (!isStopped()) {
                    throw e;
                }
            } finally {
                end(options);
            }
        }
    }

    private synchronized boolean start(CompactRangeOptions options) {
        return !stopped && running.add(options);
    }

    private synchronized void end(CompactRangeOptions options) {
        running.remove(options);
    }

    private synchronized boolean isStopped() {
        return stopped;
    }

    /** Cancels the running compactions. Called before the store closes. */
    synchronized void stop() {
        stopped = true;
        running.forEach(options -> options.setCanceled(true));
        if (!running.isEmpty()) {
            // A canceled compaction that is queued would still wait for RocksDB's own.
            store.db().abortAllCompactions();
            // The last flush may need a compaction to end a write stall.
            store.db().resumeAllCompactions();
        }
    }
}
