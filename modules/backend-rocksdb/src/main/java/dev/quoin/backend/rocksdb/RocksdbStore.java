package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import java.nio.file.Path;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The handle to an open RocksDB database, shared by all parts of the backend.
 *
 * @param db the database
 * @param families the column families
 * @param directory the database directory, for error messages
 * @param debts the tombstones that cursors have skipped
 */
record RocksdbStore(RocksDB db, Families families, Path directory, TombstoneDebts debts) {
    StorageException error(RocksDBException e) {
        return Errors.of(directory, e);
    }

    /** Returns the sequence number up to which no view needs deleted records. */
    long horizon() throws RocksDBException {
        long latest = db.getLatestSequenceNumber();
        long oldestView = db.getLongProperty("rocksdb.oldest-snapshot-sequence");
        return oldestView == 0 ? latest : oldestView;
    }
}
