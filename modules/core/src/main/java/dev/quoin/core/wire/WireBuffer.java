package dev.quoin.core.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A growable byte array for encoding protobuf fields. Used by one thread, which may clear and reuse it. */
public final class WireBuffer {
    private byte[] bytes;
    private int size;

    /** Creates a buffer with an initial capacity. */
    public WireBuffer(int capacity) {
        bytes = new byte[Math.max(16, capacity)];
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    /** Discards the content. */
    public void clear() {
        size = 0;
    }

    /** Returns the content, without a copy if it fills the array exactly. Nothing may be written afterwards. */
    public byte[] finish() {
        return size == bytes.length ? bytes : toByteArray();
    }

    /** Returns the content without a copy. Nothing may be written afterwards. */
    public ByteBuffer wrap() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Returns a copy of the content. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Copies the content to a buffer. */
    public void writeTo(ByteBuffer target) {
        target.put(bytes, 0, size);
    }

    /** Writes a varint field. As in proto3, the field is omitted if its value is 0. */
    public WireBuffer varint(int field, long value) {
        if (value != 0) {
            raw(Wire.tag(field, Wire.VARINT));
            raw(value);
        }
        return this;
    }

    /** Writes a bool field, unless false. */
    public WireBuffer bool(int field, boolean value) {
        return varint(field, value ? 1 : 0);
    }

    /** Writes a bytes field, unless empty. */
    public WireBuffer bytes(int field, byte[] value) {
        return value.length == 0 ? this : message(field, value, 0, value.length);
    }

    /** Writes the tag and length of a message field. The caller must then write {@code length} bytes of content. */
    public WireBuffer begin(int field, int length) {
        raw(Wire.tag(field, Wire.LENGTH));
        raw(length);
        return this;
    }

    /** Writes a message field, even if it is empty. */
    public WireBuffer message(int field, byte[] source, int from, int length) {
        return begin(field, length).append(source, from, length);
    }

    /** Writes a message field, even if it is empty. */
    public WireBuffer message(int field, byte[] source) {
        return message(field, source, 0, source.length);
    }

    /** Writes a message field from another buffer, even if it is empty. */
    public WireBuffer message(int field, WireBuffer source) {
        return message(field, source.bytes, 0, source.size);
    }

    /** Appends raw bytes. */
    public WireBuffer append(byte[] source, int from, int length) {
        ensure(length);
        System.arraycopy(source, from, bytes, size, length);
        size += length;
        return this;
    }

    /** Appends a varint without a tag. */
    public void raw(long value) {
        ensure(Wire.varintSize(value));
        size = Wire.putVarint(bytes, size, value);
    }

    private void ensure(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, more), bytes.length + (bytes.length >> 1)));
        }
    }
}
