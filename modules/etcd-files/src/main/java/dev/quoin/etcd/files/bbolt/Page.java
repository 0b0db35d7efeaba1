package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;

/**
 * A validated branch, leaf or free list page, including its overflow pages. All keys and values are within its bounds,
 * and its keys ascend.
 */
final class Page {
    private final long id;
    private final int flags;
    private final int count;
    private final long overflow;
    private final ByteBuffer bytes;

    /**
     * Wraps a page.
     *
     * @param bytes the little-endian content, starting at the page header
     */
    Page(long id, int flags, int count, long overflow, ByteBuffer bytes) {
        this.id = id;
        this.flags = flags;
        this.count = count;
        this.overflow = overflow;
        this.bytes = bytes;
    }

    long id() {
        return id;
    }

    boolean isBranch() {
        return flags == Format.BRANCH;
    }

    boolean isLeaf() {
        return flags == Format.LEAF;
    }

    int count() {
        return count;
    }

    /** Returns the number of overflow pages. */
    long overflow() {
        return overflow;
    }

    private static int element(int i) {
        return Format.PAGE_HEADER + i * Format.ELEMENT;
    }

    /** The key of an element. */
    ByteBuffer key(int i) {
        return slice(keyFrom(i), keySize(i));
    }

    /** The value of a leaf's element. */
    ByteBuffer value(int i) {
        return slice(keyFrom(i) + keySize(i), valueSize(i));
    }

    /** Returns true if a leaf element's value is a bucket. */
    boolean isBucket(int i) {
        return isLeaf() && (bytes.getInt(element(i)) & Format.BUCKET) != 0;
    }

    /** Returns the child page of a branch element. */
    long child(int i) {
        return bytes.getLong(element(i) + 8);
    }

    /** Returns the {@code i}-th 8-byte number in the body of a free list page. */
    long number(int i) {
        return bytes.getLong(Format.PAGE_HEADER + i * Long.BYTES);
    }

    private ByteBuffer slice(int from, int size) {
        return bytes.slice(from, size);
    }

    private int keyFrom(int i) {
        return element(i) + bytes.getInt(element(i) + (isLeaf() ? 4 : 0));
    }

    private int keySize(int i) {
        return bytes.getInt(element(i) + (isLeaf() ? 8 : 4));
    }

    private int valueSize(int i) {
        return isLeaf() ? bytes.getInt(element(i) + 12) : 0;
    }
}
