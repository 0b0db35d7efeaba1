package dev.quoin.backend.rocksdb;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.TableProperties;

/**
 * Estimates the bytes of the table files that a full compaction writes. Thread-safe.
 *
 * <p>A compaction that runs out of space blocks all flushes. Counts of rows cannot rule that out, because the remaining
 * rows may be the large ones, and a view may keep the others. Unless the whole table fits, its live rows are read.
 */
final class RemainingRows {
    /** How long an estimate waits for the reads that are in flight. */
    private static final Duration READ_GRACE = Duration.ofSeconds(1);

    private static final int ROWS_PER_CHECK = 256;
    private static final int BLOB_REFERENCE_BYTES = 16;
    private static final byte[] NO_BYTES = {};

    private final RocksdbStore store;
    private final NativeOptions options;
    private final DiscardedRanges discards;
    private final BooleanSupplier isStopped;
    private final Map<ColumnFamilyHandle, Scan> lastScans = new ConcurrentHashMap<>();

    /** The horizon of a view that has outlasted the grace, and is not awaited again. */
    private volatile long longView = -1;

    /** The size of a table's live rows. That of an incomplete scan is a lower bound. */
    private record Scan(Content content, long bytes, boolean isComplete) {}

    /** Changes with every write to a table. */
    private record Content(LiveDataEstimate files, long unflushedEntries) {}

    RemainingRows(RocksdbStore store, NativeOptions options, DiscardedRanges discards, BooleanSupplier isStopped) {
        this.store = store;
        this.options = options;
        this.discards = discards;
        this.isStopped = isStopped;
    }

    /** Returns the estimate for a compaction that also copies {@code blobBytes}, which it leaves out. */
    long bytes(ColumnFamilyHandle family, long blobBytes) throws RocksDBException {
        RocksDB db = store.db();
        LiveDataEstimate files = LiveDataEstimate.ofFiles(db, family)
                .withBytes(db.getLongProperty(family, "rocksdb.total-sst-files-size"));
        if (options.diskSpace.fits(files.bytes() + blobBytes) || !options.diskSpace.fits(blobBytes)) {
            return Math.max(0, files.left() - discards.droppableBytes(family));
        }
        Content content =
                new Content(files, LiveDataEstimate.ofMemtables(db, family, 0).entries());
        Scan last = lastScans.get(family);
        if (last != null && last.content.equals(content) && (last.isComplete || !options.diskSpace.fits(last.bytes))) {
            return last.bytes;
        }
        try (ReadOptions read = new ReadOptions().setFillCache(false);
                RocksIterator rows = db.newIterator(family, read)) {
            if (isStopped.getAsBoolean() || !awaitEarlierViews()) {
                return files.bytes();
            }
            Scan scan = scan(family, content, rows);
            lastScans.put(family, scan);
            return scan.bytes;
        }
    }

    /** Returns true once no view can keep a row that is deleted by now. */
    private boolean awaitEarlierViews() throws RocksDBException {
        long now = store.db().getLatestSequenceNumber();
        long deadline = System.nanoTime() + READ_GRACE.toNanos();
        for (long horizon = store.horizon(); horizon < now; horizon = store.horizon()) {
            if (horizon == longView || System.nanoTime() - deadline > 0) {
                longView = horizon;
                return false;
            }
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        return true;
    }

    /** Sums the rows at the table's average compression, and stops once they do not fit. */
    private Scan scan(ColumnFamilyHandle family, Content content, RocksIterator rows) throws RocksDBException {
        long raw = 1;
        for (TableProperties file : store.db().getPropertiesOfAllTables(family).values()) {
            raw += file.getRawKeySize() + file.getRawValueSize();
        }
        double compression = (double) content.files.bytes() / raw;
        boolean hasBlobs = store.db().getLongProperty(family, "rocksdb.live-blob-file-size") > 0;
        long bytes = 0;
        long count = 0;
        for (rows.seekToFirst(); rows.isValid(); rows.next()) {
            // These calls return the whole length. RocksDB adds a sequence number to each key.
            int value = rows.value(NO_BYTES);
            bytes += rows.key(NO_BYTES) + Long.BYTES;
            bytes += hasBlobs && value >= options.blobSize ? BLOB_REFERENCE_BYTES : value;
            if (++count % ROWS_PER_CHECK == 0
                    && (isStopped.getAsBoolean() || !options.diskSpace.fits((long) (bytes * compression)))) {
                break;
            }
        }
        rows.status();
        return new Scan(content, (long) (bytes * compression), !rows.isValid());
    }
}
