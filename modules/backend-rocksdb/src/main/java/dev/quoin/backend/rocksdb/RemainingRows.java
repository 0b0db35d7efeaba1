package dev.quoin.backend.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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
 * <p>A compaction that runs out of space blocks all flushes. If it fits only because rows are deleted, their count is
 * too weak a reason, because the remaining rows may be larger. Those are then read.
 */
final class RemainingRows {
    private static final long BYTES_PER_CHECK = 1L << 20;
    private static final byte[] NO_BYTES = {};

    private final RocksdbStore store;
    private final DiskSpaceGuard diskSpace;
    private final DiscardedRanges discards;
    private final BooleanSupplier isStopped;
    private final Map<ColumnFamilyHandle, Scan> lastScans = new ConcurrentHashMap<>();

    /** The files of a table, and a lower bound of the bytes that remain of them. */
    private record Scan(LiveDataEstimate files, long bytes) {}

    RemainingRows(RocksdbStore store, DiskSpaceGuard diskSpace, DiscardedRanges discards, BooleanSupplier isStopped) {
        this.store = store;
        this.diskSpace = diskSpace;
        this.discards = discards;
        this.isStopped = isStopped;
    }

    long bytes(ColumnFamilyHandle family) throws RocksDBException {
        RocksDB db = store.db();
        LiveDataEstimate files = LiveDataEstimate.ofFiles(db, family, store.horizon())
                .withBytes(db.getLongProperty(family, "rocksdb.total-sst-files-size"));
        long counted = Math.max(0, files.left() - discards.droppableBytes(family));
        // A scan would read all blobs, which the compaction does not copy.
        if (diskSpace.fits(files.bytes())
                || !diskSpace.fits(counted)
                || db.getLongProperty(family, "rocksdb.live-blob-file-size") > 0) {
            return counted;
        }
        Scan last = lastScans.get(family);
        if (last == null || !last.files.equals(files) || diskSpace.fits(last.bytes)) {
            last = new Scan(files, scan(family));
            lastScans.put(family, last);
        }
        return Math.max(counted, last.bytes);
    }

    /** Sums the live rows at the table's average compression, and stops once they do not fit. */
    private long scan(ColumnFamilyHandle family) throws RocksDBException {
        long stored = 0;
        long raw = 1;
        for (TableProperties file : store.db().getPropertiesOfAllTables(family).values()) {
            stored += file.getDataSize() + file.getIndexSize() + file.getFilterSize();
            raw += file.getRawKeySize() + file.getRawValueSize();
        }
        double bytes = 0;
        double checked = 0;
        try (ReadOptions options = new ReadOptions().setFillCache(false);
                RocksIterator rows = store.db().newIterator(family, options)) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                // These calls return the whole length. RocksDB adds a sequence number to each key.
                bytes += (double) stored / raw * (rows.key(NO_BYTES) + Long.BYTES + rows.value(NO_BYTES));
                if (bytes - checked >= BYTES_PER_CHECK) {
                    checked = bytes;
                    if (isStopped.getAsBoolean() || !diskSpace.fits((long) bytes)) {
                        break;
                    }
                }
            }
            rows.status();
        }
        return (long) bytes;
    }
}
