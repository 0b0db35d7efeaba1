package dev.quoin.core.store;

import dev.quoin.api.storage.ValueTaker;
import java.nio.ByteBuffer;

/**
 * Iterates over the keys of a range in key order, with the version of each key that is visible at one revision. Used by
 * one thread.
 */
public interface KeyScan extends AutoCloseable {
    /** Advances to the next key, and returns false at the end. */
    boolean next();

    /**
     * Passes the records after the current one to {@code taker}, until {@code taker} returns false or the scan ends. If
     * the scan has not moved yet, the first record of the range is passed first.
     *
     * @return true if the scan is positioned on a record; that record is the last one that was passed
     * @see dev.quoin.api.storage.Cursor#nextValues
     */
    default boolean nextRecords(ValueTaker taker) {
        while (next()) {
            if (!taker.take(record())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the current record, which is valid until the scan moves. */
    ByteBuffer record();

    @Override
    void close();
}
