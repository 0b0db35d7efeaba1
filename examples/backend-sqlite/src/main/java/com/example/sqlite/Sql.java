package com.example.sqlite;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageException.Kind;
import java.nio.file.Path;
import java.sql.SQLException;
import org.sqlite.SQLiteException;

/** Maps SQLite errors to the exceptions that the storage contract specifies. */
final class Sql {
    private Sql() {}

    static StorageException failure(Path file, SQLException e) {
        Kind kind = Kind.IO;
        if (e instanceof SQLiteException known) {
            kind = switch (known.getResultCode().code & 0xff) {
                case 11, 26 -> Kind.CORRUPT; // SQLITE_CORRUPT, SQLITE_NOTADB
                case 13 -> Kind.FULL;
                case 5, 6 -> Kind.LOCKED;
                // SQLITE_ERROR: statements fail to compile if the schema is corrupt.
                case 1 -> Kind.CORRUPT;
                default -> Kind.IO;
            };
        }
        return new StorageException(
                kind, file + ": " + String.valueOf(e.getMessage()).replace('\n', ' '), e);
    }

    static StorageException corrupt(Path file, String what) {
        return new StorageException(Kind.CORRUPT, file + ": " + what);
    }
}
