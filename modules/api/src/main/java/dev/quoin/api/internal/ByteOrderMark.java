package dev.quoin.api.internal;

/**
 * Keeps released plugins linking.
 *
 * @deprecated use the class of this name in {@code dev.quoin.api.support}
 */
@Deprecated
public final class ByteOrderMark {
    private ByteOrderMark() {}

    public static String strip(String text) {
        return dev.quoin.api.support.ByteOrderMark.strip(text);
    }

    public static byte[] strip(byte[] bytes) {
        return dev.quoin.api.support.ByteOrderMark.strip(bytes);
    }
}
