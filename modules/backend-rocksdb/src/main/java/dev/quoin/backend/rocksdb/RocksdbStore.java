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
}
