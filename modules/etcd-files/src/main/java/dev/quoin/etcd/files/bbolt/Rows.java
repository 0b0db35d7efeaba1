package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;

/** Rows to be written, in ascending key order. Used by one thread. */
public interface Rows extends AutoCloseable {
    /** Moves to the next row, or to the first on the first call. Returns false at the end. */
    boolean next();

    /** The row's key, not empty; valid until the next move. */
    ByteBuffer key();

    /** The row's value; valid until the next move. */
    ByteBuffer value();

    @Override
    void close();
}
