package dev.quoin.api.archive;

import java.io.IOException;

/**
 * An object that is being written. Its memory use MUST be bounded, and it MUST NOT keep the content on a local disk
 * other than the archive's own.
 *
 * <p>Thread: one at a time.
 *
 * <p>Blocks: every method may.
 */
public interface Upload extends AutoCloseable {
    /** Appends bytes. The array is not retained. */
    void write(byte[] bytes, int offset, int length) throws IOException;

    /**
     * Makes the object visible, atomically.
     *
     * <p>Durability: the object is durable on return.
     */
    void commit() throws IOException;

    /** Discards the content unless it was committed. */
    @Override
    void close() throws IOException;
}
