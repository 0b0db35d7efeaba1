package dev.quoin.consensus.raft.wal;

import org.jspecify.annotations.Nullable;

/** Thrown if a segment is corrupt at some offset. */
final class CorruptSegmentException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long offset;

    CorruptSegmentException(long offset, String what) {
        this(offset, what, null);
    }

    CorruptSegmentException(long offset, String what, @Nullable Throwable cause) {
        super(what, cause);
        this.offset = offset;
    }

    long offset() {
        return offset;
    }
}
