package dev.quoin.backend.rocksdb;

import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * An estimate of how much of a table survives a full compaction, based on the record and tombstone counts of its files.
 * The estimate assumes that each tombstone removes one record. It does not subtract overwritten versions, so the actual
 * size may be smaller.
 *
 * @param files the current total file size
 * @param left the approximate upper bound on the surviving size
 */
record LiveDataEstimate(long files, long left) {
    static LiveDataEstimate of(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        long entries = 0;
        long deletions = 0;
        for (TableProperties table : db.getPropertiesOfAllTables(family).values()) {
            entries += table.getNumEntries();
            deletions += table.getNumDeletions();
        }
        long files = db.getLongProperty(family, "rocksdb.total-sst-files-size")
                + db.getLongProperty(family, "rocksdb.total-blob-file-size");
        return new LiveDataEstimate(files, share(files, entries, deletions));
    }

    /** Returns the part of {@code size} that remains after subtracting tombstones and the records that they delete. */
    static long share(long size, long entries, long deletions) {
        return entries == 0 ? 0 : (long) (size * (double) Math.max(0, entries - 2 * deletions) / entries);
    }

    boolean areFewerThanHalf() {
        return left < files / 2;
    }
}
