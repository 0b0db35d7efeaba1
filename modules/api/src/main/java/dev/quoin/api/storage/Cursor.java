package dev.quoin.api.storage;

import java.nio.ByteBuffer;

/**
 * A cursor over the records of one table, within the bounds that it was opened with. A new cursor is not positioned on
 * a record.
 *
 * <p>Each method that moves the cursor returns true if the cursor ends up on a record. The cursor never moves outside
 * its bounds, even if the key passed to a seek is outside them.
 *
 * <p>Keys and values are returned as buffers over memory that the engine owns. The caller usually just copies most of a
 * record into a response. Allocating an array for each record would make this copying five times as expensive.
 *
 * <p>Thread: a cursor and its view count as one object, so only the thread that is using the view may use the cursor.
 *
 * <p>Blocks: a move may read from the disk.
 *
 * <p>Errors: every method but {@link #close} throws
 *
 * <ul>
 *   <li>{@link IllegalStateException} if the method needs a record and the cursor is not positioned; the cursor can be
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
     * Passes the values of the following records to {@code taker}, moving the cursor to each record in turn. Stops when
     * {@code taker} returns false or no records are left. The cursor must already be positioned on a record, and
     * {@code taker} does not receive the value of that record.
     *
     * <p>This is cheaper than alternating {@link #next} and {@link #value}, because an engine can pay the overhead of
     * those calls once instead of for every record. If {@code taker} throws, the exception propagates and the cursor
     * stays on the record that {@code taker} was processing.
     *
     * @return true if the cursor is still positioned. The cursor is then on the last record that {@code taker}
     *     received.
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
