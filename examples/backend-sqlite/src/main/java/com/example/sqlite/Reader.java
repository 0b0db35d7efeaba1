package com.example.sqlite;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** A read connection that is pinned to one snapshot of the database. Any thread may call its methods. */
final class Reader implements AutoCloseable {
    private static final long BATCH_BYTES = 256 << 10;

    private final Path file;
    private final Connection connection;
    private final Map<String, PreparedStatement> statements = new HashMap<>();
    private long index;

    Reader(Path file, Connection connection) {
        this.file = file;
        this.connection = connection;
    }

    /** A row with its value. */
    record Found(Row row, byte[] value) {}

    /** Pins this reader to the latest state, until it is pinned again or unpinned. */
    synchronized Reader pin() throws SQLException {
        unpin();
        connection.setAutoCommit(false);
        // The first read of a transaction determines its snapshot.
        try (ResultSet meta = prepared("SELECT applied, crc FROM meta").executeQuery()) {
            if (!meta.next() || (int) meta.getLong(2) != Database.indexCheck(meta.getLong(1))) {
                throw Sql.corrupt(file, "the applied index is damaged");
            }
            index = meta.getLong(1);
        }
        return this;
    }

    /** Releases the snapshot, so that SQLite can reuse the WAL from its beginning. */
    synchronized void unpin() throws SQLException {
        if (!connection.getAutoCommit()) {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Returns the applied index of the pinned snapshot. */
    long index() {
        return index;
    }

    /** Returns the row with the greatest key at or below the given key. The value is loaded only on an exact match. */
    synchronized Found floor(String table, byte[] key) {
        return one(
                table, "SELECT k, n, h, c, v FROM \"" + table + "\" WHERE k <= ? ORDER BY k DESC LIMIT 1", key, false);
    }

    /** Returns the row with the greatest key below the given key, or the last row if the key is null. */
    synchronized Found lower(String table, byte[] key) {
        String where = key == null ? "" : " WHERE k < ?";
        return one(
                table, "SELECT k, n, h, c, v FROM \"" + table + "\"" + where + " ORDER BY k DESC LIMIT 1", key, true);
    }

    private Found one(String table, String sql, byte[] key, boolean always) {
        try {
            PreparedStatement statement = prepared(sql);
            if (key != null) {
                statement.setBytes(1, key);
            }
            try (ResultSet rows = statement.executeQuery()) {
                if (!rows.next()) {
                    throw Sql.corrupt(file, "table " + table + " has lost its first row");
                }
                Row row = row(table, rows);
                return new Found(row, always || Arrays.equals(row.key(), key) ? value(table, row, rows) : null);
            }
        } catch (SQLException e) {
            throw Sql.failure(file, e);
        }
    }

    /** Returns a batch of consecutive rows that starts at the given key, which must exist. */
    synchronized Found[] from(String table, byte[] key, int most) {
        Found[] found = new Found[most];
        int count = 0;
        long bytes = 0;
        byte[] expected = key;
        try {
            PreparedStatement statement =
                    prepared("SELECT k, n, h, c, v FROM \"" + table + "\" WHERE k >= ? ORDER BY k");
            statement.setBytes(1, key);
            try (ResultSet rows = statement.executeQuery()) {
                while (expected != null && count < most && bytes < BATCH_BYTES) {
                    if (!rows.next()) {
                        throw Sql.corrupt(file, "rows of table " + table + " are missing");
                    }
                    Row row = row(table, rows);
                    if (!Arrays.equals(row.key(), expected)) {
                        throw Sql.corrupt(file, "a row of table " + table + " is missing");
                    }
                    byte[] value = value(table, row, rows);
                    found[count++] = new Found(row, value);
                    bytes += value.length + row.key().length;
                    expected = row.next();
                }
            }
        } catch (SQLException e) {
            throw Sql.failure(file, e);
        }
        return Arrays.copyOf(found, count);
    }

    private Row row(String table, ResultSet rows) throws SQLException {
        Row row = new Row(bytes(rows, 1), rows.getBytes(2), rows.getInt(3));
        if (row.check(table) != rows.getInt(4)) {
            throw Sql.corrupt(file, "a row of table " + table + " is damaged");
        }
        return row;
    }

    private byte[] value(String table, Row row, ResultSet rows) throws SQLException {
        byte[] value = bytes(rows, 5);
        if (Row.check(value) != row.valueCheck()) {
            throw Sql.corrupt(file, "a value of table " + table + " is damaged");
        }
        return value;
    }

    /** Reads a blob column. The driver returns null for an empty blob. */
    private static byte[] bytes(ResultSet rows, int column) throws SQLException {
        byte[] bytes = rows.getBytes(column);
        return bytes == null ? new byte[0] : bytes;
    }

    private PreparedStatement prepared(String sql) throws SQLException {
        PreparedStatement statement = statements.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            statements.put(sql, statement);
        }
        return statement;
    }

    @Override
    public synchronized void close() throws SQLException {
        unpin();
        for (PreparedStatement statement : statements.values()) {
            statement.close();
        }
        connection.close();
    }
}
