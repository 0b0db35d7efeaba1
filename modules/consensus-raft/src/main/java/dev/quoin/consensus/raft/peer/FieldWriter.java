package dev.quoin.consensus.raft.peer;

import java.util.List;

/** Writes the fields of a protobuf message. Zero and empty values are omitted because they are the defaults. */
final class FieldWriter {
    private static final int VARINT = 0;
    private static final int LENGTH = 2;

    private final WireWriter out = new WireWriter();

    void number(int field, long value) {
        if (value != 0) {
            always(field, value);
        }
    }

    /** Writes a number even if it is 0. */
    void always(int field, long value) {
        out.varint((long) field << 3 | VARINT);
        out.varint(value);
    }

    void flag(int field, boolean value) {
        number(field, value ? 1 : 0);
    }

    void data(int field, byte[] value) {
        if (value.length > 0) {
            out.varint((long) field << 3 | LENGTH);
            out.data(value);
        }
    }

    /** Starts a nested message of the given size, whose fields must follow. */
    void begin(int field, long size) {
        out.varint((long) field << 3 | LENGTH);
        out.varint(size);
    }

    List<byte[]> parts() {
        return out.parts();
    }

    /** Returns the message as a single array. */
    byte[] whole() {
        List<byte[]> parts = out.parts();
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        int size = 0;
        for (byte[] part : parts) {
            size += part.length;
        }
        byte[] whole = new byte[size];
        int at = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        return whole;
    }
}
