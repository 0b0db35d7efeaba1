package dev.quoin.consensus.raft.wal;

import java.io.IOException;

/** Iterates over the records of a segment and verifies each. Stops at the first position without a valid record. */
final class SegmentScanner {
    private final SegmentInput in;
    private final int salt;
    private long next;
    private int crc;
    private long position;
    private int crcBefore;
    private int bodyLength;
    private int epoch;
    private byte type;
    private byte flags;

    /** Starts at a position, given the checksum of the preceding record. */
    SegmentScanner(SegmentInput in, int salt, long position, int crcBefore) {
        this.in = in;
        this.salt = salt;
        this.next = position;
        this.crc = crcBefore;
    }

    /** Advances to the next record. Returns false if there is no valid one. */
    boolean advance() throws IOException {
        if (next + RecordHeader.BYTES > in.size() || !in.isHeaderValid(next, salt)) {
            return false;
        }
        int at = in.load(next, RecordHeader.BYTES);
        int length = in.bytes().getInt(at + RecordHeader.LENGTH_AT);
        if (length < 0 || next + RecordHeader.BYTES + length > in.size()) {
            return false;
        }
        int actual = in.recordCrc(next, length, crc);
        at = in.load(next, RecordHeader.BYTES + length);
        if (actual != in.bytes().getInt(at + RecordHeader.CRC_AT)) {
            return false;
        }
        position = next;
        crcBefore = crc;
        crc = actual;
        bodyLength = length;
        epoch = in.bytes().getInt(at + RecordHeader.EPOCH_AT);
        type = in.bytes().get(at + RecordHeader.TYPE_AT);
        flags = in.bytes().get(at + RecordHeader.FLAGS_AT);
        next += RecordHeader.BYTES + length;
        return true;
    }

    /** Returns the offset of the current record. */
    long position() {
        return position;
    }

    /** Returns the offset just after the current record. */
    long end() {
        return next;
    }

    /** Returns the checksum of the current record. */
    int crc() {
        return crc;
    }

    /** Returns the checksum of the previous record. */
    int crcBefore() {
        return crcBefore;
    }

    byte type() {
        return type;
    }

    int epoch() {
        return epoch;
    }

    boolean syncFollows() {
        return (flags & RecordHeader.FLAG_SYNC_FOLLOWS) != 0;
    }

    int bodyLength() {
        return bodyLength;
    }

    /** Reads a long at an offset in the current record's body. */
    long bodyLong(int offset) throws IOException {
        int at = in.load(position + RecordHeader.BYTES + offset, Long.BYTES);
        return in.bytes().getLong(at);
    }

    /** Reads an int at an offset in the current record's body. */
    int bodyInt(int offset) throws IOException {
        int at = in.load(position + RecordHeader.BYTES + offset, Integer.BYTES);
        return in.bytes().getInt(at);
    }

    /** Returns a copy of the current record's body from an offset on. */
    byte[] bodyFrom(int offset) throws IOException {
        return in.copy(position + RecordHeader.BYTES + offset, bodyLength - offset);
    }
}
