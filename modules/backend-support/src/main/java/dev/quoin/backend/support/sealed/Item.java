package dev.quoin.backend.support.sealed;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An encoded page entry within a byte array: key length (2 bytes), value length (4), key, value.
 *
 * <p>In a branch page, the key is the first key of a child page, and the value is the child's page number. If a value
 * is stored in overflow pages, the highest bit of the value length is set. The value field then holds the location of
 * the overflow pages.
 */
record Item(byte[] source, int at, int size) {
    static final int PREFIX = 6;
    private static final int OUTSIDE = 1 << 31;

    static Item of(byte[] key, byte[] value) {
        return make(key, value, 0);
    }

    /** Creates an item for a value that is stored in consecutive overflow pages. */
    static Item outside(byte[] key, int length, long firstPage) {
        return make(
                key,
                ByteBuffer.allocate(Outside.BYTES)
                        .putInt(length)
                        .putLong(firstPage)
                        .array(),
                OUTSIDE);
    }

    static Item child(byte[] key, long page) {
        return of(key, ByteBuffer.allocate(Long.BYTES).putLong(page).array());
    }

    private static Item make(byte[] key, byte[] value, int flag) {
        ByteBuffer bytes = ByteBuffer.allocate(PREFIX + key.length + value.length);
        bytes.putShort((short) key.length).putInt(value.length | flag).put(key).put(value);
        return new Item(bytes.array(), 0, bytes.capacity());
    }

    /** The location of a value that is stored in overflow pages. */
    record Outside(int length, long firstPage) {
        static final int BYTES = Integer.BYTES + Long.BYTES;
    }

    static boolean isOutside(int lengthField) {
        return lengthField < 0;
    }

    static int valueLength(int lengthField) {
        return lengthField & ~OUTSIDE;
    }

    private int valueAt() {
        return at + PREFIX + Short.toUnsignedInt(ByteBuffer.wrap(source).getShort(at));
    }

    byte[] key() {
        return Arrays.copyOfRange(source, at + PREFIX, valueAt());
    }

    /** Returns the child's page number. */
    long child() {
        return ByteBuffer.wrap(source).getLong(valueAt());
    }
}
