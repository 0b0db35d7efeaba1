package dev.quoin.backend.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.Table;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Frees the ranges that transactions have discarded. Thread-safe.
 *
 * <p>The files that lie entirely in a table's latest range are unlinked. That takes effect at once, for all views and
 * after a crash, so it waits until the commit is durable and no earlier view is open.
 *
 * <p>A range tombstone lets merges drop the remaining records. Reads ignore it, which the contract allows. The flushed
 * file that holds it overlaps all files up to the newest writes, which are then merged again. A range therefore gets a
 * tombstone only if much of it remains, if the table has blob files, before a manual compaction, or if a later range
 * does not include it.
 */
final class DiscardedRanges {
    /** A smaller remainder is not worth a compaction. */
    private static final long MIN_COMPACTED_BYTES = 2L << 20;

    /** The share of a table that a range may take without a tombstone. */
    private static final double MAX_REMAINING_SHARE = 0.2;

    private static final long NO_TOMBSTONE = Long.MAX_VALUE;

    /** The time after a range's first tombstone, or another deletion, in which a compaction waits for earlier reads. */
    static final Duration READ_GRACE = Duration.ofSeconds(1);

    private static final String FILE_BYTES = "rocksdb.live-sst-files-size";
    private static final String BLOB_BYTES = "rocksdb.live-blob-file-size";

    private final RocksdbStore store;
    private final RocksDB db;
    private final Snapshots snapshots;
    private final Map<ColumnFamilyHandle, Committed> latest = new ConcurrentHashMap<>();

    /** An earlier range of each table. Under overlapping views, the latest one may never become free of them. */
    private final Map<ColumnFamilyHandle, Committed> awaited = new ConcurrentHashMap<>();

    /** All commits up to this sequence number are durable. */
    private volatile long durable;

    /** The keys of a table from {@code from} (inclusive) to {@code to} (exclusive). */
    record KeyRange(Table table, byte[] from, byte[] to) {
        boolean includes(KeyRange other) {
            return Arrays.compareUnsigned(from, other.from) <= 0 && Arrays.compareUnsigned(to, other.to) >= 0;
        }
    }

    private static final class Committed {
        final KeyRange range;
        final long sequence;
        volatile boolean isUnneeded;
        volatile boolean isFreed;

        /** A sequence number from which views see the range's tombstone. */
        volatile long tombstone = NO_TOMBSTONE;

        volatile long graceEndNanos;

        Committed(KeyRange range, long sequence) {
            this.range = range;
            this.sequence = sequence;
        }
    }

    /** Loads the latest range of each table, whose files an earlier process may have left. */
    DiscardedRanges(RocksdbStore store, List<Table> tables, Snapshots snapshots) {
        this.store = store;
        this.db = store.db();
        this.snapshots = snapshots;
        try {
            for (Table table : tables) {
                byte[] from = db.get(store.families().meta(), row(table, "from"));
                byte[] to = db.get(store.families().meta(), row(table, "to"));
                if (from != null && to != null) {
                    latest.put(store.families().of(table), new Committed(new KeyRange(table, from, to), 0));
                }
            }
        } catch (RocksDBException e) {
            throw store.error(e);
        }
    }

    private static byte[] row(Table table, String bound) {
        return ("discarded/" + table.name() + "/" + bound).getBytes(US_ASCII);
    }

    /** Adds a transaction's ranges to its batch. */
    void add(WriteBatch batch, Collection<KeyRange> ranges) throws RocksDBException {
        Map<ColumnFamilyHandle, KeyRange> added = new HashMap<>();
        for (KeyRange range : ranges) {
            ColumnFamilyHandle family = store.families().of(range.table());
            Committed committed = latest.get(family);
            KeyRange previous = added.getOrDefault(family, committed == null ? range : committed.range);
            if (!range.includes(previous)) {
                batch.deleteRange(family, previous.from(), previous.to());
            }
            added.put(family, range);
            batch.put(store.families().meta(), row(range.table(), "from"), range.from());
            batch.put(store.families().meta(), row(range.table(), "to"), range.to());
        }
    }

    /** Called by the writer after it has written that batch. */
    void committed(Collection<KeyRange> ranges) {
        for (KeyRange range : ranges) {
            latest.put(store.families().of(range.table()), new Committed(range, db.getLatestSequenceNumber()));
        }
    }

    /** Called after a flush of all commits up to a sequence number. Calls must not overlap. */
    void flushed(long sequence) {
        durable = sequence;
    }

    /** Returns true if the store has ever discarded a range. */
    boolean exist() {
        return !latest.isEmpty();
    }

    /** Returns true if a range waits for a flush. */
    boolean awaitsFlush() {
        return latest.values().stream().anyMatch(discard -> discard.sequence > durable);
    }

    /** Unlinks the files that neither a view nor the recovery from a crash can need. */
    void unlink() throws RocksDBException {
        for (Map.Entry<ColumnFamilyHandle, Committed> entry : latest.entrySet()) {
            ColumnFamilyHandle family = entry.getKey();
            Committed newest = entry.getValue();
            long passed = Math.min(durable, store.horizon());
            Committed discard = newest.sequence <= passed ? newest : awaited.computeIfAbsent(family, _ -> newest);
            if (discard.sequence <= passed) {
                awaited.put(family, newest);
                unlink(family, discard);
            }
        }
    }

    private void unlink(ColumnFamilyHandle family, Committed discard) throws RocksDBException {
        if (discard.isFreed) {
            return;
        }
        // Only a merge records that blobs are obsolete. Those of an unlinked file could stay until a defragmentation.
        boolean hasBlobs = db.getLongProperty(family, BLOB_BYTES) > 0;
        if (!hasBlobs) {
            // Files leave level 0 only later, so this is repeated.
            db.deleteFilesInRanges(family, List.of(discard.range.from(), discard.range.to()), false);
        }
        discard.isUnneeded = true;
        if (discard.tombstone == NO_TOMBSTONE
                && (hasBlobs || remainingShare(family, discard.range) > MAX_REMAINING_SHARE)) {
            writeTombstone(family);
        }
    }

    /** Estimates the bytes of a table's files that belong to its latest range. Blobs are assumed to spread evenly. */
    long remainder(ColumnFamilyHandle family) throws RocksDBException {
        Committed discard = latest.get(family);
        if (discard == null) {
            return 0;
        }
        long bytes = db.getLongProperty(family, FILE_BYTES) + db.getLongProperty(family, BLOB_BYTES);
        return (long) (bytes * remainingShare(family, discard.range));
    }

    /** Returns true if a compaction would drop a table's latest range. Waits briefly if its tombstone is new. */
    boolean awaitDroppable(ColumnFamilyHandle family) throws RocksDBException {
        Committed discard = latest.get(family);
        if (discard == null || discard.tombstone == NO_TOMBSTONE) {
            return false;
        }
        while (!isDroppable(discard) && System.nanoTime() - discard.graceEndNanos < 0) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        return isDroppable(discard);
    }

    /** A view that predates the tombstone keeps the range, even if it was opened after the discard. */
    private boolean isDroppable(Committed discard) throws RocksDBException {
        return discard.tombstone <= store.horizon();
    }

    /** Returns the part of the {@link #remainder} that a compaction is certain to drop, which excludes all blobs. */
    long droppableBytes(ColumnFamilyHandle family) throws RocksDBException {
        Committed discard = latest.get(family);
        if (discard == null || !isDroppable(discard)) {
            return 0;
        }
        return (long) (db.getLongProperty(family, FILE_BYTES) * remainingShare(family, discard.range));
    }

    /** Estimates the bytes of a table that survive the compaction of a range, without blobs. */
    long tableBytesOutside(ColumnFamilyHandle family, KeyRange range) throws RocksDBException {
        return (long) (db.getLongProperty(family, FILE_BYTES) * (1 - remainingShare(family, range)));
    }

    private double remainingShare(ColumnFamilyHandle family, KeyRange range) throws RocksDBException {
        try (Slice from = new Slice(range.from());
                Slice to = new Slice(range.to())) {
            long inside = db.getApproximateSizes(
                            family, List.of(new Range(from, to)), SizeApproximationFlag.INCLUDE_FILES)[0];
            return Math.min(1, (double) inside / Math.max(1, db.getLongProperty(family, FILE_BYTES)));
        }
    }

    /** Compacts a range, and returns false if that must wait. */
    interface Compactor {
        boolean compact(ColumnFamilyHandle family, KeyRange range) throws RocksDBException;
    }

    /** Compacts each unneeded range once, unless little of it remains. Even a small remainder can hold large blobs. */
    void compactRemainders(Compactor compactor) throws RocksDBException {
        for (Map.Entry<ColumnFamilyHandle, Committed> entry : latest.entrySet()) {
            Committed discard = entry.getValue();
            if (discard.isUnneeded && !discard.isFreed) {
                ColumnFamilyHandle family = entry.getKey();
                boolean isSmall =
                        db.getLongProperty(family, BLOB_BYTES) == 0 && remainder(family) < MIN_COMPACTED_BYTES;
                discard.isFreed = isSmall || compactor.compact(family, discard.range);
            }
        }
    }

    /**
     * Writes the tombstone of a table's latest range. Parts of an earlier one may have been unlinked with their files.
     * Returns false if a write stall prevents that.
     */
    boolean writeTombstone(ColumnFamilyHandle family) throws RocksDBException {
        Committed discard = latest.get(family);
        if (discard == null) {
            return true;
        }
        try (WriteOptions options = new WriteOptions().setDisableWAL(true).setNoSlowdown(true)) {
            db.deleteRange(family, options, discard.range.from(), discard.range.to());
            if (discard.tombstone == NO_TOMBSTONE) {
                discard.graceEndNanos = System.nanoTime() + READ_GRACE.toNanos();
                discard.tombstone = db.getLatestSequenceNumber();
            }
            snapshots.retire();
            return true;
        } catch (RocksDBException e) {
            // Waiting for the end of a write stall could mean waiting for the caller's compaction.
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            return false;
        }
    }
}
