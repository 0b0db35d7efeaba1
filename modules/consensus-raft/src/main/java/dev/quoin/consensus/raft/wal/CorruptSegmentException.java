package dev.quoin.consensus.raft.wal;

/** Thrown if a segment is corrupt at some offset. */
final class CorruptSegmentException extends Exception {
    private static final long serialVersionUID = 1L;

    private final long offset;

    CorruptSegmentException(long offset, String what) {
        super(what);
        this.offset = offset;
    }

    long offset() {
        return offset;
    }
}
