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
     * Returns the value of a key, or null if the key is absent. Also returns null for an invalid key, that is, a key
     * that is empty or longer than 65,535 bytes.
     *
     * <p>The buffer begins at position 0, and its limit is the length of the value. The buffer stays valid until the
     * next {@code get} on this view, or until the view is closed. If possible, the buffer refers directly to the
     * engine's memory, so the caller must not write to the buffer.
     */
    @Nullable
    ByteBuffer get(Table table, byte[] key);

    /**
     * Returns the value of a key as an array, or null if the key is absent. The array stays valid indefinitely, and
     * must not be modified. If an engine allocates an array for each read anyway, it SHOULD return that array without
     * copying it.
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
     * @param from the lower bound, or null for none; the engine does not retain the array
     * @param to the upper bound, or null for none; the engine does not retain the array
     */
    Cursor cursor(Table table, byte @Nullable [] from, byte @Nullable [] to);

    /**
     * Opens a cursor for a single pass over a large range. The cursor returns the same records as one opened with
     * {@link #cursor}.
     *
     * <p>If an engine has its own block cache, it SHOULD avoid caching the blocks that this cursor reads from disk,
     * because they are unlikely to be read again soon. An engine without a cache may implement both methods in the same
     * way.
     *
     * @param from the lower bound, or null for none; the engine does not retain the array
     * @param to the upper bound, or null for none; the engine does not retain the array
     */
    default Cursor sweep(Table table, byte @Nullable [] from, byte @Nullable [] to) {
        return cursor(table, from, to);
    }

    /** Closes the view and its cursors. Further calls have no effect. */
    @Override
    void close();
}
