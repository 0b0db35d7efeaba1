package dev.quoin.core.store;

import java.nio.ByteBuffer;

/** Receives imported versions. {@code sub} is the position of a change within its revision. */
public interface VersionSink {
    /**
     * Adds a version.
     *
     * @throws IllegalArgumentException if the record is invalid or belongs to another revision
     */
    void set(long main, int sub, ByteBuffer record);

    /** Adds a deletion. */
    void delete(long main, int sub, byte[] key);
}
