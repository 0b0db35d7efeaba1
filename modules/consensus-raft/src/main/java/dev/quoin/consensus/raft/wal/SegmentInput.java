package dev.quoin.consensus.raft.wal;

import dev.quoin.api.host.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Reads a segment through a sliding buffer. Not thread-safe. */
@SuppressWarnings("ByteBufferBackingArray") // The window comes from ByteBuffer.allocate, so its offset is 0.
final class SegmentInput {
    private static final byte[] ZEROS = new byte[8192];

    private final DiskFile file;
    private final CRC32C crc = new CRC32C();
    private final long size;
    private ByteBuffer window;
    private long windowAt;

    SegmentInput(DiskFile file, int windowBytes) throws IOException {
        this.file = file;
        this.size = file.size();
        this.window = allocate(windowBytes).limit(0);
    }

    long size() {
        return size;
    }

    /** Loads a range of the file and returns its offset in {@link #bytes}. */
    int load(long position, int length) throws IOException {
        if (position < windowAt || position + length > windowAt + window.limit()) {
            if (length > window.capacity()) {
                window = allocate(Math.max(length, 2 * window.capacity()));
            }
            window.clear().limit((int) Math.min(window.capacity(), size - position));
            // The read may be short if another process has closed and truncated the segment. That is an error only if
            // the requested range is incomplete.
            window.limit(file.read(window, position));
            if (window.limit() < length) {
                window.limit(0);
                throw new IOException("the file became shorter while it was read");
            }
            windowAt = position;
        }
        return (int) (position - windowAt);
    }

    /** Returns the buffer filled by {@link #load}. Use only absolute reads; the next load invalidates it. */
    ByteBuffer bytes() {
        return window;
    }

    byte[] copy(long position, int length) throws IOException {
        int at = load(position, length);
        byte[] copy = new byte[length];
        window.get(at, copy);
        return copy;
    }

    /** Computes a record's CRC, chained to that of the previous record. */
    int recordCrc(long position, int bodyLength, int previousCrc) throws IOException {
        int at = load(position, RecordHeader.BYTES + bodyLength);
        int stored = window.getInt(at);
        window.putInt(at, previousCrc);
        crc.reset();
        crc.update(window.array(), at, RecordHeader.BYTES + bodyLength);
        window.putInt(at, stored);
        return (int) crc.getValue();
    }

    /** Returns true if the header at a position has a valid check field. */
    boolean isHeaderValid(long position, int salt) throws IOException {
        int at = load(position, RecordHeader.BYTES);
        crc.reset();
        crc.update(window.array(), at + RecordHeader.LENGTH_AT, RecordHeader.CHECK_AT - RecordHeader.LENGTH_AT);
        return RecordHeader.check(crc, salt) == window.getShort(at + RecordHeader.CHECK_AT);
    }

    /** Returns the position of the first non-zero byte in {@code [from, end)}, or {@code end} if there is none. */
    long skipZeros(long from, long end) throws IOException {
        for (long at = from; at < end; ) {
            int length = (int) Math.min(ZEROS.length, end - at);
            int in = load(at, length);
            int mismatch = Arrays.mismatch(window.array(), in, in + length, ZEROS, 0, length);
            if (mismatch >= 0) {
                return at + mismatch;
            }
            at += length;
        }
        return end;
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
