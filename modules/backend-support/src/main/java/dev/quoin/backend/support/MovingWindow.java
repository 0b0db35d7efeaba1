package dev.quoin.backend.support;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/**
 * A reusable buffer over native memory, which lets a scan read records without allocating a buffer for each. A buffer
 * covers at most 2 GiB, so a new one is created if a record is outside the current range. That is rare for adjacent
 * records. Not thread-safe.
 */
public final class MovingWindow {
    /** Maximum size of a buffer that a memory segment can provide. */
    private static final long LARGEST = Integer.MAX_VALUE - 8;

    /** Margin before the first record, for later records that are in a block at a lower address. */
    private static final long BEFORE = 1L << 29;

    /** Placeholder until the first record is read. Most cursors read few records and never need a window. */
    private static final ByteBuffer NONE = ByteBuffer.allocate(0);

    private final MemorySegment memory;
    private ByteBuffer window = NONE;
    private long from;
    private long to;

    /** Creates a window over the given memory. */
    public MovingWindow(MemorySegment memory) {
        this.memory = memory;
    }

    /** Returns a buffer whose position and limit delimit the given range. The next call reuses the buffer. */
    public ByteBuffer at(long offset, int length) {
        if (offset < from || offset + length > to) {
            from = Math.max(0, offset - BEFORE);
            to = Math.min(memory.byteSize(), from + LARGEST);
            window = memory.asSlice(from, to - from).asByteBuffer();
        }
        int start = (int) (offset - from);
        return window.limit(start + length).position(start);
    }
}
