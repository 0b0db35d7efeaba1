package dev.quoin.benchmarks.load;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The benchmark's keys: {@code /bench/} followed by 9 digits, so that they sort numerically. */
public final class KeySpace {
    /** The length of every key. */
    public static final int KEY_BYTES = 16;

    /** Key numbers from this value upward are reserved for placeholders in request templates. */
    static final int MARK = 900_000_000;

    static final byte[] PREFIX = "/bench/".getBytes(StandardCharsets.US_ASCII);

    private static final int DIGITS = KEY_BYTES - PREFIX.length;

    private KeySpace() {}

    /** Writes the digits of a key whose prefix is already in place. */
    static void writeNumber(byte[] target, int keyAt, long number) {
        long rest = number;
        for (int i = keyAt + KEY_BYTES - 1; i >= keyAt + PREFIX.length; i--) {
            target[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }

    /** Returns the key with the given number. */
    public static byte[] key(long number) {
        byte[] key = new byte[KEY_BYTES];
        System.arraycopy(PREFIX, 0, key, 0, PREFIX.length);
        writeNumber(key, 0, number);
        return key;
    }

    /** Returns the key with the given number as a {@code ByteString}. */
    static ByteString keyString(long number) {
        return ByteString.copyFrom(key(number));
    }

    /** Returns the number of the key at the given offset, or -1 if there is no key there. */
    static long numberAt(byte[] source, int at) {
        if (at + KEY_BYTES > source.length
                || !Arrays.equals(source, at, at + PREFIX.length, PREFIX, 0, PREFIX.length)) {
            return -1;
        }
        return Long.parseLong(new String(source, at + PREFIX.length, DIGITS, StandardCharsets.US_ASCII));
    }
}
