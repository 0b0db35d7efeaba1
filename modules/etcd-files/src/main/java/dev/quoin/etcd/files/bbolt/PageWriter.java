package dev.quoin.etcd.files.bbolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Collects the elements of a branch or leaf and encodes its page. Reusable; it holds one page at a time. */
final class PageWriter {
    private byte[] data = new byte[1 << 13];
    private int dataSize;
    private int[] keySizes = new int[64];
    private int[] valueSizes = new int[64];
    private long[] extras = new long[64];
    private int count;
    private ByteBuffer reused = allocate(0);

    /** Adds an element of a leaf. */
    void row(int flags, ByteBuffer key, ByteBuffer value) {
        add(key, value, flags);
    }

    /** Adds an element of a branch. */
    void child(ByteBuffer key, long page) {
        add(key, ByteBuffer.allocate(0), page);
    }

    private void add(ByteBuffer key, ByteBuffer value, long extra) {
        if (count == keySizes.length) {
            keySizes = Arrays.copyOf(keySizes, 2 * count);
            valueSizes = Arrays.copyOf(valueSizes, 2 * count);
            extras = Arrays.copyOf(extras, 2 * count);
        }
        keySizes[count] = key.remaining();
        valueSizes[count] = value.remaining();
        extras[count++] = extra;
        append(key);
        append(value);
    }

    private void append(ByteBuffer part) {
        int size = part.remaining();
        if (dataSize + size > data.length) {
            data = Arrays.copyOf(data, Math.max(2 * data.length, dataSize + size));
        }
        part.get(part.position(), data, dataSize, size);
        dataSize += size;
    }

    /** Removes the last element of a branch, and returns its page. */
    long removeLastChild() {
        dataSize -= keySizes[--count];
        return extras[count];
    }

    int count() {
        return count;
    }

    /** Returns the size of the elements, without the page header. */
    int size() {
        return dataSize + count * Format.ELEMENT;
    }

    /** Returns the first key. The buffer is valid until the page is encoded. */
    ByteBuffer firstKey() {
        return ByteBuffer.wrap(data, 0, keySizes[0]).slice();
    }

    /** Returns the last key. The buffer is valid until another element is added or the page is encoded. */
    ByteBuffer lastKey() {
        int last = count - 1;
        return ByteBuffer.wrap(data, dataSize - valueSizes[last] - keySizes[last], keySizes[last])
                .slice();
    }

    /** Encodes a leaf of the given number of pages and resets this writer. */
    ByteBuffer leaf(long id, long pages) {
        return write(id, Format.LEAF, pages);
    }

    /** Encodes a leaf with only the given row, into a buffer that the next such call overwrites. */
    @SuppressWarnings("ByteBufferBackingArray") // The buffer is allocated here.
    ByteBuffer leafOf(long id, ByteBuffer key, ByteBuffer value) {
        long pages = BucketSource.leafPages(key.remaining() + value.remaining());
        int size = Math.toIntExact(pages * Format.PAGE_SIZE);
        if (reused.capacity() < size) {
            reused = allocate(pages);
        }
        header(reused.clear(), id, Format.LEAF, 1, pages);
        reused.putInt(0).putInt(Format.ELEMENT).putInt(key.remaining()).putInt(value.remaining());
        reused.put(key.duplicate()).put(value.duplicate());
        // The padding must not reveal an earlier row.
        Arrays.fill(reused.array(), reused.position(), size, (byte) 0);
        return reused.slice(0, size).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Encodes a branch of the given number of pages and resets this writer. */
    ByteBuffer branch(long id, long pages) {
        return write(id, Format.BRANCH, pages);
    }

    private ByteBuffer write(long id, int flags, long pages) {
        ByteBuffer page = allocate(pages);
        header(page, id, flags, count, pages);
        int at = Format.PAGE_HEADER + count * Format.ELEMENT;
        int end = at + dataSize;
        for (int i = 0; i < count; i++) {
            int offset = at - page.position();
            if (flags == Format.LEAF) {
                page.putInt((int) extras[i]).putInt(offset).putInt(keySizes[i]).putInt(valueSizes[i]);
            } else {
                page.putInt(offset).putInt(keySizes[i]).putLong(extras[i]);
            }
            at += keySizes[i] + valueSizes[i];
        }
        page.put(data, 0, dataSize);
        if (page.position() != end) {
            throw new IllegalStateException("a page ends at " + page.position() + " and not at " + end);
        }
        count = 0;
        dataSize = 0;
        return page.clear();
    }

    /** Allocates zeroed pages. */
    static ByteBuffer allocate(long pages) {
        return ByteBuffer.allocate(Math.toIntExact(pages * Format.PAGE_SIZE)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes the header of a page that takes the given number of pages. */
    static void header(ByteBuffer target, long id, int flags, int count, long pages) {
        target.putLong(id).putShort((short) flags).putShort((short) count).putInt((int) (pages - 1));
    }
}
