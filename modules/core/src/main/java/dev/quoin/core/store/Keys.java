package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Helpers to compare, copy and bound byte-string keys. */
public final class Keys {
    public static final byte[] EMPTY = new byte[0];

    private Keys() {}

    /** Compares lexicographically as unsigned bytes. */
    public static int compare(ByteBuffer a, byte[] b) {
        int i = a.mismatch(ByteBuffer.wrap(b));
        if (i < 0) {
            return 0;
        }
        return i < Math.min(a.remaining(), b.length)
                ? Byte.compareUnsigned(a.get(a.position() + i), b[i])
                : Integer.compare(a.remaining(), b.length);
    }

    /** Returns true if a key begins with a prefix. */
    public static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Copies the remaining bytes of a buffer without changing its position. */
    public static byte[] copy(ByteBuffer source) {
        byte[] copy = new byte[source.remaining()];
        source.get(source.position(), copy);
        return copy;
    }

    /** Returns the smallest key greater than a key. */
    public static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** Encodes a long as 8 big-endian bytes, which preserves the order of non-negative numbers. */
    public static byte[] ofLong(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }
}
