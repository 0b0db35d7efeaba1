package dev.quoin.api.support;

import java.util.Arrays;

/** Removes the byte order mark that some editors write at the start of a UTF-8 file. */
public final class ByteOrderMark {
    private static final byte[] ENCODED = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private ByteOrderMark() {}

    /** Returns the text without a leading mark. */
    public static String strip(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Returns the bytes without a leading mark. */
    public static byte[] strip(byte[] bytes) {
        int length = ENCODED.length;
        boolean marked = bytes.length >= length && Arrays.equals(bytes, 0, length, ENCODED, 0, length);
        return marked ? Arrays.copyOfRange(bytes, length, bytes.length) : bytes;
    }
}
