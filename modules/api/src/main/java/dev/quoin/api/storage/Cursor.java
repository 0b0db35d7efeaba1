package dev.quoin.api.storage;

import java.nio.ByteBuffer;

/**
 * A cursor over the records of one table, within the bounds that it was opened with. A new cursor is not positioned on
 * a record.
 *
 * <p>The methods that move a cursor return true if it is positioned on a record afterwards. No move leaves the bounds,
 * whatever key is sought.
 *
 * <p>Keys and values are buffers over memory that the engine owns. Allocating an array per record would cost five times
 * as much when most of a record is only copied into a response.
 *
 * <p>Thread: a cursor is used by the thread that uses its view, because both count as one object.
 *
 * <p>Blocks: a move may read from the disk.
 *
 * <p>Errors: every method but {@link #close} throws
 *
 * <ul>
 *   <li>{@link IllegalStateException} if it needs a record and the cursor is not positioned; the cursor can be
 *       repositioned afterwards
 *   <li>{@link StorageException} of kind {@code CLOSED} after the cursor, its view or the store is closed
 *   <li>{@link StorageException} of kind {@code CORRUPT} or {@code IO} when a file is damaged or cannot be read
 * </ul>
 */
public interface Cursor extends AutoCloseable {
    /** Moves to the first record within the bounds. */
    boolean first();

    /** Moves to the last record within the bounds. */
    boolean last();

    /** Moves to the first record whose key is {@code key} or greater. */
    boolean seek(byte[] key);

    /** Moves to the last record whose key is smaller than {@code key}. */
    boolean seekBefore(byte[] key);

    /** Moves to the next record. The cursor must be positioned on a record. */
    boolean next();

    /** Moves to the previous record. The cursor must be positioned on a record. */
    boolean previous();

    /**
     * Returns the key of the record. The cursor must be positioned on a record.
     *
     * <p>The buffer begins at position 0, and its limit is the length of the key. It stays valid until this cursor
     * moves or is closed: {@link #value}, other cursors and {@link ReadView#get} do not invalidate it. The caller must
     * not write to it.
     */
    ByteBuffer key();

    /**
     * Returns the value of the record. The cursor must be positioned on a record.
     *
     * <p>The buffer begins at position 0, and its limit is the length of the value. It stays valid until this cursor
     * moves or is closed: {@link #key}, other cursors and {@link ReadView#get} do not invalidate it. The caller must
     * not write to it.
     */
    ByteBuffer value();

    /**
     * Advances through the following records and passes each value to {@code taker}, until it returns false or the
     * records run out. The cursor must be positioned on a record, whose own value is not passed.
     *
     * <p>This is cheaper than alternating {@link #next} and {@link #value}, because an engine can do their per-record
     * overhead once. An exception from the taker propagates and leaves the cursor on the record whose value was passed.
     *
     * @return true if the cursor is positioned afterwards, on the record whose value was passed last
     */
    default boolean nextValues(ValueTaker taker) {
        while (next()) {
            if (!taker.take(value())) {
                return true;
            }
        }
        return false;
    }

    /** Closes the cursor. Has no effect if the cursor or its view is already closed. */
    @Override
    void close();
}
