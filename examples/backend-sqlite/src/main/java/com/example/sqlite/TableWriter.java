package com.example.sqlite;

import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.layered.Memtable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;

/**
 * Applies writes to one table in key order. Each row stores the key of the next row, so the writer buffers a new row
 * until it knows the next key. The buffering avoids writing a row twice when several new rows are adjacent.
 */
final class TableWriter implements Memtable.Visitor, AutoCloseable {
    private final Path file;
    private final String table;
    private final PreparedStatement floor;
    private final PreparedStatement lower;
    private final PreparedStatement insert;
    private final PreparedStatement update;
    private final PreparedStatement link;
    private final PreparedStatement delete;

    private Row held;
    private byte[] heldValue;

    TableWriter(Path file, Connection connection, String table) throws SQLException {
        this.file = file;
        this.table = table;
        String quoted = "\"" + table + "\"";
        floor = connection.prepareStatement(
                "SELECT k, n, h, c FROM " + quoted + " WHERE k <= ? ORDER BY k DESC LIMIT 1");
        lower = connection.prepareStatement(
                "SELECT k, n, h, c FROM " + quoted + " WHERE k < ? ORDER BY k DESC LIMIT 1");
        insert = connection.prepareStatement("INSERT INTO " + quoted + " (k, n, h, c, v) VALUES (?, ?, ?, ?, ?)");
        update = connection.prepareStatement("UPDATE " + quoted + " SET h = ?, c = ?, v = ? WHERE k = ?");
        link = connection.prepareStatement("UPDATE " + quoted + " SET n = ?, c = ? WHERE k = ?");
        delete = connection.prepareStatement("DELETE FROM " + quoted + " WHERE k = ?");
    }

    @Override
    public void write(byte[] key, byte[] value) {
        try {
            if (value == PendingWrites.REMOVED) {
                remove(key);
            } else {
                put(key, value);
            }
        } catch (SQLException e) {
            throw Sql.failure(file, e);
        }
    }

    private void put(byte[] key, byte[] value) throws SQLException {
        int check = Row.check(value);
        if (held != null && (held.next() == null || Arrays.compareUnsigned(held.next(), key) > 0)) {
            Row follower = new Row(key, held.next(), check);
            held = held.before(key);
            flush();
            hold(follower, value);
            return;
        }
        flush();
        Row row = find(floor, key);
        if (Arrays.equals(row.key(), key)) {
            Row changed = new Row(key, row.next(), check);
            update.setInt(1, check);
            update.setInt(2, changed.check(table));
            update.setBytes(3, value);
            update.setBytes(4, key);
            update.executeUpdate();
            return;
        }
        row.requireNoneAt(key, file, table);
        relink(row.before(key));
        hold(new Row(key, row.next(), check), value);
    }

    private void remove(byte[] key) throws SQLException {
        flush();
        Row row = find(floor, key);
        if (Arrays.equals(row.key(), key)) {
            relink(find(lower, key).before(row.next()));
            delete.setBytes(1, key);
            delete.executeUpdate();
        }
    }

    private void relink(Row row) throws SQLException {
        link.setBytes(1, row.next());
        link.setInt(2, row.check(table));
        link.setBytes(3, row.key());
        link.executeUpdate();
    }

    private void hold(Row row, byte[] value) {
        held = row;
        heldValue = value;
    }

    /** Writes the buffered row, if any. */
    void flush() throws SQLException {
        if (held != null) {
            insert.setBytes(1, held.key());
            insert.setBytes(2, held.next());
            insert.setInt(3, held.valueCheck());
            insert.setInt(4, held.check(table));
            insert.setBytes(5, heldValue);
            insert.executeUpdate();
            held = null;
            heldValue = null;
        }
    }

    private Row find(PreparedStatement statement, byte[] key) throws SQLException {
        statement.setBytes(1, key);
        try (ResultSet rows = statement.executeQuery()) {
            if (!rows.next()) {
                throw Sql.corrupt(file, "table " + table + " has lost its first row");
            }
            byte[] found = rows.getBytes(1);
            Row row = new Row(found == null ? new byte[0] : found, rows.getBytes(2), rows.getInt(3));
            if (row.check(table) != rows.getInt(4)) {
                throw Sql.corrupt(file, "a row of table " + table + " is damaged");
            }
            return row;
        }
    }

    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : new PreparedStatement[] {floor, lower, insert, update, link, delete}) {
            statement.close();
        }
    }
}
