package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;

/** Rows to be written. Used by one thread. */
public interface Rows extends AutoCloseable {
    /** Moves to the next row, or to the first on the first call. Returns false at the end. */
    boolean next();

    /**
     * Returns the current row's key, which is never empty. The buffer is valid until the next call to {@link #next}.
     */
    ByteBuffer key();

    /** Returns the current row's value. The buffer is valid until the next call to {@link #next}. */
    ByteBuffer value();

    /**
     * Returns the position of the current row's own leaf, or -1 if the row is not {@linkplain BucketSource#openDetached
     * detached}. The position is the sum of the {@link BucketSource#leafPages} of the detached rows before it.
     */
    default long detachedAt() {
        return -1;
    }

    @Override
    void close();
}
