package dev.quoin.consensus.raft.algorithm.tracker;

import java.util.Arrays;

/**
 * The window of unacknowledged appends to one follower, oldest first. A ring buffer holds the last index and the size
 * of each append. The buffer grows as needed, until it reaches the message limit. One message may exceed the byte
 * limit. Without this exception, a large entry could never be sent.
 */
public final class Inflights {
    private final int maxMessages;
    private final long maxBytes;
    private long[] lastIndexes = new long[0];
    private long[] sizes = new long[0];
    private int start;
    private int count;
    private long bytes;

    public Inflights(int maxMessages, long maxBytes) {
        this.maxMessages = maxMessages;
        this.maxBytes = maxBytes;
    }

    /** Returns an independent copy for inspection. */
    public Inflights copy() {
        Inflights copy = new Inflights(maxMessages, maxBytes);
        copy.lastIndexes = lastIndexes.clone();
        copy.sizes = sizes.clone();
        copy.start = start;
        copy.count = count;
        copy.bytes = bytes;
        return copy;
    }

    /**
     * Records a sent append. {@code lastIndex} must increase with each call.
     *
     * @throws IllegalStateException if the window is full
     */
    public void add(long lastIndex, long size) {
        if (full()) {
            throw new IllegalStateException("the window of in-flight appends is full");
        }
        if (count == lastIndexes.length) {
            grow();
        }
        int at = wrap(start + count);
        lastIndexes[at] = lastIndex;
        sizes[at] = size;
        count++;
        bytes += size;
    }

    /** Frees the appends acknowledged up to an index. */
    public void freeUpTo(long index) {
        while (count > 0 && lastIndexes[start] <= index) {
            bytes -= sizes[start];
            start = wrap(start + 1);
            count--;
        }
    }

    /** Returns true if the message or byte limit is reached. */
    public boolean full() {
        return count == maxMessages || bytes >= maxBytes;
    }

    /** Returns the number of in-flight appends. */
    public int count() {
        return count;
    }

    /** Clears the window. */
    public void reset() {
        start = 0;
        count = 0;
        bytes = 0;
    }

    private int wrap(int position) {
        return position < lastIndexes.length ? position : position - lastIndexes.length;
    }

    private void grow() {
        int capacity = Math.clamp(2L * count, 4, Math.max(4, maxMessages));
        lastIndexes = unrolled(lastIndexes, capacity);
        sizes = unrolled(sizes, capacity);
        start = 0;
    }

    private long[] unrolled(long[] ring, int capacity) {
        long[] line = Arrays.copyOfRange(ring, start, start + capacity);
        System.arraycopy(ring, 0, line, ring.length - start, start);
        return line;
    }
}
