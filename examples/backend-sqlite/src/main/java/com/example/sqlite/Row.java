package com.example.sqlite;

import dev.quoin.api.storage.Table;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A record as stored in the database. SQLite has no checksums, so each row stores two. The first checksum covers the
 * value. The second covers the row's key, the key of the next row, and the first checksum. Because each row stores the
 * key of the next row, a missing row can be detected.
 *
 * @param key the key, which is empty in the sentinel row that precedes all others
 * @param next the key of the next row, or null in the last row
 * @param valueCheck the checksum of the value
 */
record Row(byte[] key, byte[] next, int valueCheck) {
    /** Returns the SQL name of a table, prefixed to avoid collisions with the store's own tables. */
    static String table(Table table) {
        return "t_" + table.name();
    }

    static int check(byte[] value) {
        CRC32C crc = new CRC32C();
        crc.update(value);
        return (int) crc.getValue();
    }

    /** Returns the checksum of the row. */
    int check(String table) {
        CRC32C crc = new CRC32C();
        crc.update(table.getBytes(StandardCharsets.US_ASCII));
        crc.update(ByteBuffer.allocate(9)
                .putInt(key.length)
                .putInt(valueCheck)
                .put((byte) (next == null ? 0 : 1))
                .array());
        crc.update(key);
        if (next != null) {
            crc.update(next);
        }
        return (int) crc.getValue();
    }

    Row before(byte[] other) {
        return new Row(key, other, valueCheck);
    }

    /**
     * Checks that the row for {@code key} has not been lost. Call this on the row that a floor lookup of {@code key}
     * returned. If that row's {@code next} key is at or below {@code key}, the lookup should have found the next row
     * instead. The next row must therefore be missing, and this method fails.
     */
    void requireNoneAt(byte[] key, Path file, String table) {
        if (next != null && Arrays.compareUnsigned(next, key) <= 0) {
            throw Sql.corrupt(file, "a row of table " + table + " is missing");
        }
    }
}
