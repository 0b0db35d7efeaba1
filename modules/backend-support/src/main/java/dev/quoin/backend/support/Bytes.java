package dev.quoin.backend.support;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Key ordering and key size limits. */
public final class Bytes {
    /** Maximum key length, in bytes. */
    public static final int MAX_KEY = 65_535;

    private Bytes() {}

    /** Compares two keys lexicographically as unsigned bytes. The buffer is read from index 0 to its limit. */
    public static int compare(ByteBuffer a, byte[] b) {
        int length = Math.min(a.limit(), b.length);
        for (int i = 0; i < length; i++) {
            int order = (a.get(i) & 0xff) - (b[i] & 0xff);
            if (order != 0) {
                return order;
            }
        }
        return a.limit() - b.length;
    }

    /** Returns a copy of the buffer's bytes from index 0 to its limit. */
    public static byte[] copy(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.limit()];
        buffer.get(0, bytes);
        return bytes;
    }

    /** Throws {@link IllegalArgumentException} if the key is empty or too long. */
    public static void checkKey(byte[] key) {
        if (key.length == 0 || key.length > MAX_KEY) {
            throw new IllegalArgumentException("key length must be 1 to 65535 bytes, but is " + key.length);
        }
    }

    /** Returns the greater of the key and the bound, or the key if the bound is null. */
    public static byte[] atLeast(byte[] key, byte @Nullable [] bound) {
        return bound != null && Arrays.compareUnsigned(key, bound) < 0 ? bound : key;
    }

    /** Returns the smaller of the key and the bound, or the key if the bound is null. */
    public static byte[] atMost(byte[] key, byte @Nullable [] bound) {
        return bound != null && Arrays.compareUnsigned(key, bound) > 0 ? bound : key;
    }
}
