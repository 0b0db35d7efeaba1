package dev.quoin.backend.support;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the writes of one transaction in key order until they are passed to the engine. Retains the given arrays
 * without copying them. Not thread-safe.
 *
 * <p>Most engines receive all writes at once on commit. This takes one native call instead of one per write, and an
 * aborted transaction never reaches the engine.
 */
public final class PendingWrites {
    /** Tombstone value that marks a deleted key. Compare by identity. */
    public static final byte[] REMOVED = new byte[0];

    private final @Nullable NavigableMap<byte[], byte[]>[] tables;

    /** Creates an empty buffer for tables whose ordinals are less than {@code tables}. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public PendingWrites(int tables) {
        this.tables = new NavigableMap[tables];
    }

    /** Sets the value of a key. */
    public void put(Table table, byte[] key, byte[] value) {
        Bytes.checkKey(key);
        // An empty value must not be the same array as the tombstone.
        map(table).put(key, value == REMOVED ? new byte[0] : value);
    }

    /** Deletes a key. */
    public void delete(Table table, byte[] key) {
        if (key.length > 0 && key.length <= Bytes.MAX_KEY) {
            map(table).put(key, REMOVED);
        }
    }

    /** Returns the latest value written, {@link #REMOVED} for a deleted key, or null if the key was not written. */
    public byte @Nullable [] find(Table table, byte[] key) {
        NavigableMap<byte[], byte[]> map = tables[table.ordinal()];
        return map == null ? null : map.get(key);
    }

    /** Returns the writes to the table with the given ordinal, sorted by key, or null if there are none. */
    public @Nullable NavigableMap<byte[], byte[]> of(int ordinal) {
        return tables[ordinal];
    }

    /** Returns the number of tables. */
    public int tables() {
        return tables.length;
    }

    /**
     * Returns a cursor that overlays these writes on the records of a base cursor. If the table already has pending
     * writes, the cursor also sees writes that are made after this call.
     *
     * @param base a cursor over the same table and bounds. Closing the returned cursor closes {@code base}. This method
     *     may return {@code base} itself.
     * @param check called before each move; throws if the transaction has ended
     */
    public Cursor over(Cursor base, Runnable check, Table table, byte @Nullable [] from, byte @Nullable [] to) {
        boolean empty = from != null && to != null && Arrays.compareUnsigned(from, to) >= 0;
        NavigableMap<byte[], byte[]> map = tables[table.ordinal()];
        if (map == null || empty) {
            return base;
        }
        NavigableMap<byte[], byte[]> within = from == null ? map : map.tailMap(from.clone(), true);
        return new OverlayCursor(base, check, Writes.of(to == null ? within : within.headMap(to.clone(), false)));
    }

    private NavigableMap<byte[], byte[]> map(Table table) {
        NavigableMap<byte[], byte[]> map = tables[table.ordinal()];
        if (map == null) {
            map = new TreeMap<>(Arrays::compareUnsigned);
            tables[table.ordinal()] = map;
        }
        return map;
    }
}
