package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;

/** Rows to be written, in ascending key order. Used by one thread. */
public interface Rows extends AutoCloseable {
    /** Moves to the next row, or to the first on the first call. Returns false at the end. */
    boolean next();

    /**
     * Returns the current row's key, which is never empty. The buffer is valid until the next call to {@link #next}.
     */
    ByteBuffer key();

    /** Returns the current row's value. The buffer is valid until the next call to {@link #next}. */
    ByteBuffer value();

    @Override
    void close();
}
