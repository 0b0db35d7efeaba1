package dev.quoin.testkit.storage;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Represents records as strings with one character per byte, so that failures are readable. Such strings sort in the
 * contract's byte order.
 */
public final class Records {
    private Records() {}

    /** Encodes a string with one byte per character. */
    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Decodes a buffer. Fails if the buffer's position is not 0, because the contract requires position 0. */
    public static @Nullable String text(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        if (buffer.position() != 0) {
            throw new AssertionError("a returned buffer starts at " + buffer.position() + ", not at 0");
        }
        byte[] bytes = new byte[buffer.limit()];
        buffer.get(0, bytes);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns the value of a key, or null. */
    public static @Nullable String get(ReadView view, Table table, String key) {
        return text(view.get(table, bytes(key)));
    }

    /** Sets a value in a transaction. */
    public static void put(WriteTxn txn, Table table, String key, String value) {
        txn.put(table, bytes(key), bytes(value));
    }

    /** Sets values, given as alternating keys and values, and commits them. */
    public static void commit(StorageBackend backend, long index, Table table, String... records) {
        try (WriteTxn txn = backend.begin()) {
            for (int i = 0; i < records.length; i += 2) {
                put(txn, table, records[i], records[i + 1]);
            }
            txn.commit(index);
        }
    }

    /** Returns the record under a cursor as {@code key=value}, or null if the cursor is not positioned. */
    public static @Nullable String at(boolean standing, Cursor cursor) {
        return standing ? text(cursor.key()) + "=" + text(cursor.value()) : null;
    }

    /** Returns all records of a table, read in ascending order. */
    public static NavigableMap<String, String> all(ReadView view, Table table) {
        NavigableMap<String, String> records = new TreeMap<>();
        try (Cursor cursor = view.cursor(table, null, null)) {
            for (boolean on = cursor.first(); on; on = cursor.next()) {
                String key = String.valueOf(text(cursor.key()));
                // A cursor that does not advance must fail the test instead of looping forever.
                if (!records.isEmpty() && records.lastKey().compareTo(key) >= 0) {
                    throw new AssertionError("the cursor goes from " + records.lastKey() + " to " + key);
                }
                records.put(key, String.valueOf(text(cursor.value())));
            }
        }
        return records;
    }

    /** Returns all committed records of a table. */
    public static NavigableMap<String, String> all(StorageBackend backend, Table table) {
        try (ReadView view = backend.openView()) {
            return all(view, table);
        }
    }
}
