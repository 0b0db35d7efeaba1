package dev.quoin.core.kv;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** Produces the records of a range response in their order, a bounded step at a time. Used by one thread at a time. */
interface RangeRecords {
    /**
     * Passes the next records to {@code sink}. A keys-only request may get outlines.
     *
     * @return true if no record remains, and {@link #count} and {@link #hasMore} are known
     */
    boolean advance(Step step, Consumer<ByteBuffer> sink);

    /** Remembers the position. Until {@link #rewind}, any record may be an outline. */
    void mark();

    /** Returns to the mark after the last record. */
    void rewind();

    /** Returns the number of keys in the range, regardless of the limit and the filter. */
    long count();

    /** Returns true if the limit left out a record. */
    boolean hasMore();

    /** Closes the cursors, which would pin obsolete data. The next step opens them again. */
    void pause();

    /** Frees the cursors and the memory. A later step repeats work as needed. */
    void release();

    /** The work that one step may still do. */
    final class Step {
        /** True if the step must not begin anything that takes milliseconds. */
        final boolean isOnLoop;

        private int keys;
        private long bytes;

        Step(int keys, long bytes, boolean isOnLoop) {
            this.keys = keys;
            this.bytes = bytes;
            this.isOnLoop = isOnLoop;
        }

        /** Counts a record that was read. */
        void spend(long recordBytes) {
            keys--;
            bytes -= recordBytes;
        }

        int keysLeft() {
            return keys;
        }

        boolean isOver() {
            return keys <= 0 || bytes <= 0;
        }
    }
}
