package dev.quoin.backend.rocksdb;

import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * An estimate of how much of a table survives a full compaction, based on its record and tombstone counts. The estimate
 * assumes that each tombstone removes one record. It does not subtract overwritten versions, so the actual size may be
 * smaller.
 *
 * @param bytes the current size
 * @param entries the number of records and tombstones
 * @param deletions the number of tombstones
 */
record LiveDataEstimate(long bytes, long entries, long deletions) {
    static LiveDataEstimate ofFiles(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        long entries = 0;
        long deletions = 0;
        for (TableProperties table : db.getPropertiesOfAllTables(family).values()) {
            entries += table.getNumEntries();
            deletions += table.getNumDeletions();
        }
        long bytes = db.getLongProperty(family, "rocksdb.total-sst-files-size")
                + db.getLongProperty(family, "rocksdb.total-blob-file-size");
        return new LiveDataEstimate(bytes, entries, deletions);
    }

    /** Estimates the memtables of a table, without the given size of a Bloom filter. */
    static LiveDataEstimate ofMemtables(RocksDB db, ColumnFamilyHandle family, long filterBytes)
            throws RocksDBException {
        return new LiveDataEstimate(
                Math.max(0, db.getLongProperty(family, "rocksdb.cur-size-all-mem-tables") - filterBytes),
                db.getLongProperty(family, "rocksdb.num-entries-active-mem-table")
                        + db.getLongProperty(family, "rocksdb.num-entries-imm-mem-tables"),
                db.getLongProperty(family, "rocksdb.num-deletes-active-mem-table")
                        + db.getLongProperty(family, "rocksdb.num-deletes-imm-mem-tables"));
    }

    LiveDataEstimate withBytes(long size) {
        return new LiveDataEstimate(size, entries, deletions);
    }

    LiveDataEstimate plus(LiveDataEstimate other) {
        return new LiveDataEstimate(bytes + other.bytes, entries + other.entries, deletions + other.deletions);
    }

    /** Returns the bytes that remain after subtracting tombstones and the records that they delete. */
    long left() {
        return entries == 0 ? 0 : (long) (bytes * (double) Math.max(0, entries - 2 * deletions) / entries);
    }

    boolean isMostlyDeleted() {
        return left() < bytes / 2;
    }
}
