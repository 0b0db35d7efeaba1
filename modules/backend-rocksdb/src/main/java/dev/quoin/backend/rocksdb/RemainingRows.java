package dev.quoin.backend.rocksdb;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.TableProperties;

/**
 * Estimates the bytes of the table files that a full compaction writes. Thread-safe.
 *
 * <p>A compaction that runs out of space blocks all flushes. Counts of rows cannot rule that out, because the remaining
 * rows may be the large ones, and a view may keep the others. Unless the whole table fits, its live rows are read.
 */
final class RemainingRows {
    private static final int ROWS_PER_CHECK = 256;
    private static final int BLOB_REFERENCE_BYTES = 16;
    private static final byte[] NO_BYTES = {};

    private final RocksdbStore store;
    private final NativeOptions options;
    private final DiscardedRanges discards;
    private final BooleanSupplier isStopped;
    private final LongAdder scanNanos = new LongAdder();

    RemainingRows(RocksdbStore store, NativeOptions options, DiscardedRanges discards, BooleanSupplier isStopped) {
        this.store = store;
        this.options = options;
        this.discards = discards;
        this.isStopped = isStopped;
    }

    /**
     * Returns the estimate without blobs.
     *
     * @param blobBytes the blobs that the compaction also copies
     * @param readGrace how long to wait for views that may keep deleted rows
     */
    long bytes(ColumnFamilyHandle family, long blobBytes, Duration readGrace) throws RocksDBException {
        RocksDB db = store.db();
        LiveDataEstimate files = LiveDataEstimate.ofFiles(db, family)
                .withBytes(db.getLongProperty(family, "rocksdb.total-sst-files-size"));
        if (options.diskSpace.fits(files.bytes() + blobBytes) || !options.diskSpace.fits(blobBytes)) {
            return Math.max(0, files.left() - discards.droppableBytes(family));
        }
        try (ReadOptions read = new ReadOptions().setFillCache(false);
                RocksIterator rows = db.newIterator(family, read)) {
            if (isStopped.getAsBoolean() || !awaitViewsBefore(lastWrite(family), readGrace)) {
                return files.bytes();
            }
            long start = System.nanoTime();
            long bytes = scan(family, files.bytes(), rows);
            scanNanos.add(System.nanoTime() - start);
            return bytes;
        }
    }

    /** Returns the time that all scans have taken. */
    long scanNanos() {
        return scanNanos.sum();
    }

    /** Returns a sequence number from which a view sees all writes to a table so far. */
    private long lastWrite(ColumnFamilyHandle family) throws RocksDBException {
        if (LiveDataEstimate.ofMemtables(store.db(), family, 0).entries() > 0) {
            return store.db().getLatestSequenceNumber();
        }
        return store.db().getColumnFamilyMetaData(family).levels().stream()
                .flatMap(level -> level.files().stream())
                .mapToLong(SstFileMetaData::largestSeqno)
                .max()
                .orElse(0);
    }

    private boolean awaitViewsBefore(long sequence, Duration grace) throws RocksDBException {
        long deadline = System.nanoTime() + grace.toNanos();
        while (store.horizon() < sequence && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
        }
        return store.horizon() >= sequence;
    }

    /** Sums the rows at the table's average compression. Returns the table's size as soon as they do not fit. */
    private long scan(ColumnFamilyHandle family, long tableBytes, RocksIterator rows) throws RocksDBException {
        long raw = 1;
        for (TableProperties file : store.db().getPropertiesOfAllTables(family).values()) {
            raw += file.getRawKeySize() + file.getRawValueSize();
        }
        double compression = (double) tableBytes / raw;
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
                return tableBytes;
            }
        }
        rows.status();
        return (long) (bytes * compression);
    }
}
