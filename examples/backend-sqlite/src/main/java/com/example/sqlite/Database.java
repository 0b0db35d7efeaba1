package com.example.sqlite;

import dev.quoin.api.storage.Table;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.sqlite.SQLiteConfig;

/** The database file and its schema: one SQL table for each of the node's tables, and one for the applied index. */
record Database(Path file, List<Table> tables) {
    /**
     * The WAL size that triggers a checkpoint. After a checkpoint, SQLite can overwrite the WAL from the beginning, as
     * soon as no reader needs the WAL's contents.
     */
    static final long LOG_LIMIT = 16 << 20;

    private static final int PATIENCE_MILLIS = 5_000;

    Connection connect() throws SQLException {
        SQLiteConfig config = new SQLiteConfig();
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.setBusyTimeout(PATIENCE_MILLIS);
        return config.createConnection("jdbc:sqlite:" + file);
    }

    /** Opens the single writer connection, with auto-commit off, and creates any missing tables. */
    Connection connectWriter() throws SQLException {
        Connection writer = connect();
        try (Statement statement = writer.createStatement()) {
            // In a new file, auto_vacuum must be set before any table is created.
            statement.execute("PRAGMA auto_vacuum = INCREMENTAL");
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute("PRAGMA wal_autocheckpoint = 0");
            statement.execute("PRAGMA journal_size_limit = " + LOG_LIMIT);
            writer.setAutoCommit(false);
            create(statement);
            writer.commit();
            return writer;
        } catch (SQLException | RuntimeException e) {
            writer.close();
            throw e;
        }
    }

    private void create(Statement statement) throws SQLException {
        statement.execute("CREATE TABLE IF NOT EXISTS meta (one INTEGER PRIMARY KEY, applied INTEGER, crc INTEGER)");
        statement.execute("INSERT OR IGNORE INTO meta VALUES (1, 0, " + indexCheck(0) + ")");
        for (Table table : tables) {
            String name = Row.table(table);
            statement.execute("CREATE TABLE IF NOT EXISTS \"" + name
                    + "\" (k BLOB PRIMARY KEY, n BLOB, h INTEGER, c INTEGER, v BLOB) WITHOUT ROWID");
            Row first = new Row(new byte[0], null, Row.check(new byte[0]));
            statement.execute("INSERT OR IGNORE INTO \"" + name + "\" VALUES (x'', NULL, " + first.valueCheck() + ", "
                    + first.check(name) + ", x'')");
        }
    }

    /** Returns a checksum of the applied index, since SQLite has no checksums. */
    static int indexCheck(long index) {
        return (int) (index * 0x9E3779B97F4A7C15L >>> 32) ^ 0x51;
    }

    /** Runs a query that returns a single number. */
    static long number(Statement statement, String sql) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getLong(1) : 0;
        }
    }
}
