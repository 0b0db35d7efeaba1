package dev.quoin.consensus.raft.algorithm.wire;

import java.util.Arrays;
import java.util.function.Function;

/**
 * Reads a message in place, either as the plain values of Quoin's peer format or as protobuf fields. Every method
 * throws an {@link IllegalArgumentException} if the message is truncated or malformed.
 */
public final class WireReader {
    static final int VARINT = 0;
    static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_64 = 1;
    private static final int FIXED_32 = 5;

    private final byte[] message;
    private final int start;
    private final int end;
    private final Function<String, IllegalArgumentException> errors;
    private int position;
    private int field;
    private int wireType;
    private long fieldValue;
    private int fieldStart;

    /**
     * Creates a reader over the range {@code [start, end)} of an array.
     *
     * @param errors creates the exception to throw for a malformed message, given a description of the problem
     */
    public WireReader(byte[] message, int start, int end, Function<String, IllegalArgumentException> errors) {
        this.message = message;
        this.start = start;
        this.end = end;
        this.errors = errors;
        this.position = start;
    }

    /** Advances to the next protobuf field. Returns false at the end of the message. */
    public boolean nextField() {
        boolean found = nextFieldWithAnyNumber();
        if (found && field <= 0) {
            throw damaged("field number " + field);
        }
        return found;
    }

    /** Like {@link #nextField}, but also accepts the field numbers below 1, which protobuf forbids. */
    public boolean nextFieldWithAnyNumber() {
        if (position == end) {
            return false;
        }
        long tag = varint();
        field = (int) (tag >>> 3);
        wireType = (int) (tag & 7);
        fieldValue = wireType == VARINT ? varint() : 0;
        int length = switch (wireType) {
            case VARINT -> 0;
            case FIXED_64 -> Long.BYTES;
            case LENGTH_DELIMITED -> count(1);
            case FIXED_32 -> Integer.BYTES;
            default -> throw damaged("wire type " + wireType);
        };
        need(length);
        position += length;
        fieldStart = wireType == LENGTH_DELIMITED ? position - length : position;
        return true;
    }

    /** Returns the number of the current field. */
    public int field() {
        return field;
    }

    /** Returns true if the current field has a fixed width. The values of such fields are skipped. */
    public boolean isFixedWidthField() {
        return wireType == FIXED_64 || wireType == FIXED_32;
    }

    /** Returns the value of the current field, or 0 if it is not a varint. */
    public long fieldValue() {
        return fieldValue;
    }

    /** Returns a copy of the current field's bytes, which is empty if the field is not length-delimited. */
    public byte[] fieldBytes() {
        return Arrays.copyOfRange(message, fieldStart, position);
    }

    /** Returns the value of the current field, which must be a varint. */
    public long requireValue() {
        requireWireType(VARINT);
        return fieldValue;
    }

    /** Returns a copy of the bytes of the current field, which must be length-delimited. */
    public byte[] requireBytes() {
        requireWireType(LENGTH_DELIMITED);
        return fieldBytes();
    }

    private void requireWireType(int expected) {
        if (wireType != expected) {
            throw damaged("field " + field + " has wire type " + wireType + " instead of " + expected);
        }
    }

    /** Returns a reader for the current field as a nested message. */
    public WireReader fieldMessage() {
        return new WireReader(message, fieldStart, position, errors);
    }

    public int octet() {
        need(1);
        return message[position++] & 0xff;
    }

    public boolean flag() {
        int value = octet();
        if (value > 1) {
            throw damaged("flag " + value);
        }
        return value == 1;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            int next = octet();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw damaged("number too long");
    }

    /** Returns true if the varint that was just read, whose value is not 0, ended with a redundant byte. */
    public boolean wasPadded() {
        return message[position - 1] == 0;
    }

    public long fixed() {
        need(Long.BYTES);
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            value |= (long) (message[position++] & 0xff) << shift;
        }
        return value;
    }

    public byte[] data() {
        int length = count(1);
        position += length;
        return Arrays.copyOfRange(message, position - length, position);
    }

    /**
     * Reads an element count and checks it against the remaining bytes, so that a corrupt count cannot cause a large
     * allocation.
     */
    public int count(int minBytesEach) {
        long count = varint();
        if (count < 0 || count > (end - position) / minBytesEach) {
            throw damaged("count " + count);
        }
        return (int) count;
    }

    public void end() {
        if (position != end) {
            throw damaged("bytes left over");
        }
    }

    public IllegalArgumentException damaged(String problem) {
        return errors.apply(problem + " at byte " + (position - start) + " of " + (end - start));
    }

    private void need(int bytes) {
        if (end - position < bytes) {
            throw damaged("unexpected end");
        }
    }
}
