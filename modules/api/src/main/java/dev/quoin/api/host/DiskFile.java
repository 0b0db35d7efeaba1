package dev.quoin.api.host;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. Positions and sizes are in bytes.
 *
 * <p>Thread: one at a time.
 *
 * <p>Blocks: every method may.
 */
public interface DiskFile extends AutoCloseable {
    /** Writes the buffer's remaining bytes at a position. */
    void write(ByteBuffer source, long position) throws IOException;

    /**
     * Reads until the buffer is full or the file ends.
     *
     * @return the number of bytes read, which is less than the buffer's remaining space only at the end of the file
     */
    int read(ByteBuffer target, long position) throws IOException;

    /** Returns the current size. */
    long size() throws IOException;

    /** Truncates the file to a size, or extends it with zeros. */
    void setSize(long size) throws IOException;

    /**
     * Makes the content and size durable, like fdatasync; timestamps may be lost. After a failure, it is unknown which
     * previously unsynced writes are on disk.
     */
    void sync() throws IOException;

    /** Closes the file. Content that was not synced may be lost in a crash. */
    @Override
    void close() throws IOException;
}
