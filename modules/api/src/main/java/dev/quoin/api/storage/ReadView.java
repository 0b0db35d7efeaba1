package dev.quoin.api.storage;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time view of the store. Later commits do not affect it.
 *
 * <p>Thread: one thread uses a view and its cursors at a time. It need not be the thread that opened the view. An
 * implementation SHOULD detect concurrent use and throw {@link IllegalStateException}.
 *
 * <p>Blocks: a read may wait for the disk. It never waits for the writer, and the writer never waits for a view.
 *
 * <p>Errors: every method but {@link #close} throws
 *
 * <ul>
 *   <li>{@link IllegalArgumentException} for a table that does not belong to this store
 *   <li>{@link StorageException} of kind {@code CLOSED} after the view or the store is closed
 *   <li>{@link StorageException} of kind {@code CORRUPT} or {@code IO} when a file is damaged or cannot be read
 * </ul>
 *
 * <p>After a read error, other reads of the view may still succeed. An error never results in a wrong or missing
 * record.
 */
public interface ReadView extends AutoCloseable {
    /**
     * Returns the value of a key, or null if it is absent. A key that no record can have (an empty one, or one of more
     * than 65,535 bytes) has no value.
     *
     * <p>The buffer begins at position 0, and its limit is the length of the value. It stays valid until the next
     * {@code get} on this view, and no longer than the view. It refers directly to the engine's memory if possible, so
     * the caller must not write to it.
     */
    @Nullable
    ByteBuffer get(Table table, byte[] key);

    /**
     * Returns the value of a key as an array that stays valid, or null if it is absent. The array must not be modified.
     * An engine whose reads allocate an array anyway SHOULD return that one.
     */
    default byte @Nullable [] getArray(Table table, byte[] key) {
        ByteBuffer value = get(table, key);
        if (value == null) {
            return null;
        }
        byte[] copy = new byte[value.remaining()];
        value.get(value.position(), copy);
        return copy;
    }

    /**
     * Opens a cursor over the keys from {@code from} (inclusive) to {@code to} (exclusive). A view may have several
     * cursors. An empty range yields an empty cursor.
     *
     * @param from the lower bound, or null for none; not kept
     * @param to the upper bound, or null for none; not kept
     */
    Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to);

    /**
     * Opens a cursor as {@link #cursor} does, for one pass over a large range. It returns the same records.
     *
     * <p>An engine with a cache of its own SHOULD keep the blocks that this cursor reads from the disk out of that
     * cache, because they are unlikely to be read again soon. An engine without a cache need not distinguish the two
     * methods.
     *
     * @param from the lower bound, or null for none; not kept
     * @param to the upper bound, or null for none; not kept
     */
    default Cursor sweep(Table table, byte @Nullable [] from, byte @Nullable [] to) {
        return cursor(table, from, to);
    }

    /** Closes the view and its cursors. Further calls have no effect. */
    @Override
    void close();
}
