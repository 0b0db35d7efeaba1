package dev.quoin.consensus.raft.peer;

import java.util.Arrays;

/**
 * Reads the fields of a protobuf message in place, including nested messages. Throws {@link IllegalArgumentException}
 * if the bytes are malformed.
 */
final class FieldReader {
    private static final int VARINT = 0;
    private static final int FIXED_LONG = 1;
    private static final int LENGTH = 2;
    private static final int FIXED_INT = 5;

    private final byte[] bytes;
    private final int end;
    private int position;
    private int field;
    private long number;
    private int from;
    private int to;

    FieldReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private FieldReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.position = from;
        this.end = to;
    }

    /** Advances to the next field. Returns false at the end. */
    boolean next() {
        if (position == end) {
            return false;
        }
        long tag = varint();
        field = (int) (tag >>> 3);
        if (field <= 0) {
            throw damaged();
        }
        from = position;
        to = position;
        number = 0;
        switch ((int) (tag & 7)) {
            case VARINT -> number = varint();
            case FIXED_LONG -> skip(Long.BYTES);
            case LENGTH -> {
                long length = varint();
                from = position;
                skip(length);
                to = position;
            }
            case FIXED_INT -> skip(Integer.BYTES);
            default -> throw damaged();
        }
        return true;
    }

    int field() {
        return field;
    }

    long number() {
        return number;
    }

    boolean flag() {
        return number != 0;
    }

    /** Returns a copy of the field's bytes. */
    byte[] data() {
        return Arrays.copyOfRange(bytes, from, to);
    }

    /** Returns a reader for the field as a nested message. */
    FieldReader message() {
        return new FieldReader(bytes, from, to);
    }

    private void skip(long length) {
        if (length < 0 || length > end - position) {
            throw damaged();
        }
        position += (int) length;
    }

    private long varint() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            if (position == end) {
                throw damaged();
            }
            byte next = bytes[position++];
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw damaged();
    }

    private IllegalArgumentException damaged() {
        return new IllegalArgumentException("damaged message of an etcd at byte " + position + " of " + bytes.length);
    }
}
