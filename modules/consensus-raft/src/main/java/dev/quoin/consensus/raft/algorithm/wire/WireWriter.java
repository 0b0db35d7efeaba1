package dev.quoin.consensus.raft.algorithm.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Assembles a message from the plain values of Quoin's peer format or from protobuf fields. The result is a list of
 * byte arrays, called parts. Small values are copied into a shared part, and each large payload becomes a part of its
 * own without being copied.
 */
public final class WireWriter {
    /** A payload below this size is copied, because that is cheaper than sending it as a separate part. */
    private static final int COPY_BYTES = 1024;

    private final List<byte[]> parts = new ArrayList<>(1);
    private byte[] buffer = new byte[128];
    private int size;

    public void octet(int value) {
        reserve(1);
        buffer[size++] = (byte) value;
    }

    /** Writes 7 bits per byte, least significant first. The high bit means that more bytes follow. */
    public void varint(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            buffer[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[size++] = (byte) rest;
    }

    /** Writes a varint with one redundant byte, which does not change its value. */
    public void paddedVarint(long value) {
        varint(value);
        if (value >= 0) {
            buffer[size - 1] |= (byte) 0x80;
            octet(0);
        }
    }

    /** Writes 8 bytes, little-endian. For random IDs this is shorter than a varint. */
    public void fixed(long value) {
        reserve(Long.BYTES);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            buffer[size++] = (byte) (value >>> shift);
        }
    }

    public void data(byte[] data) {
        varint(data.length);
        if (data.length < COPY_BYTES) {
            reserve(data.length);
            System.arraycopy(data, 0, buffer, size, data.length);
            size += data.length;
        } else {
            endPart();
            parts.add(data);
        }
    }

    /** Writes a protobuf varint field, even if its value is 0. */
    public void varintField(int field, long value) {
        varint(((long) field << 3) | WireReader.VARINT);
        varint(value);
    }

    /** Writes a protobuf varint field unless it has the default value 0. */
    public void optionalVarintField(int field, long value) {
        if (value != 0) {
            varintField(field, value);
        }
    }

    /** Writes a protobuf bool field unless it has the default value false. */
    public void optionalFlagField(int field, boolean value) {
        optionalVarintField(field, value ? 1 : 0);
    }

    /** Writes a length-delimited protobuf field unless it is empty. */
    public void optionalBytesField(int field, byte[] value) {
        if (value.length > 0) {
            varint(((long) field << 3) | WireReader.LENGTH_DELIMITED);
            data(value);
        }
    }

    /** Starts a nested protobuf message of the given length, whose fields must follow. */
    public void beginMessageField(int field, long length) {
        varint(((long) field << 3) | WireReader.LENGTH_DELIMITED);
        varint(length);
    }

    /** Returns the message as a single array. */
    public byte[] toByteArray() {
        List<byte[]> all = parts();
        if (all.size() == 1) {
            return all.getFirst();
        }
        int length = 0;
        for (byte[] part : all) {
            length += part.length;
        }
        byte[] whole = new byte[length];
        int at = 0;
        for (byte[] part : all) {
            System.arraycopy(part, 0, whole, at, part.length);
            at += part.length;
        }
        return whole;
    }

    /** Returns the message as parts to be sent in order. */
    public List<byte[]> parts() {
        endPart();
        return parts;
    }

    private void endPart() {
        if (size > 0) {
            parts.add(Arrays.copyOf(buffer, size));
            size = 0;
        }
    }

    private void reserve(int bytes) {
        if (buffer.length - size < bytes) {
            buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + bytes));
        }
    }
}
