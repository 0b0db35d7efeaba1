package dev.quoin.backend.support;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/**
 * A reusable buffer over native memory, which lets a scan read records without allocating a buffer for each record. A
 * buffer can cover at most 2 GiB. If a record is outside the range of the current buffer, the window creates a new
 * buffer. A scan over adjacent records rarely needs a new buffer. Not thread-safe.
 */
public final class MovingWindow {
    /** Maximum size of a buffer that a memory segment can provide. */
    private static final long LARGEST = Integer.MAX_VALUE - 8;

    /**
     * A new buffer starts this many bytes before the requested record. The margin is useful because the next records of
     * a scan may be in a block at a lower address.
     */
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
