package dev.quoin.ctl.command.kv;

import com.google.protobuf.ByteString;

/** Computes the bounds of key ranges. */
public final class Keys {

    /** A single zero byte. It is the smallest key, and as a range end it means that the range is unbounded. */
    public static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private Keys() {}

    /** Returns the smallest key after all keys with the prefix, or {@link #ZERO} if there is none. */
    public static ByteString prefixEnd(ByteString prefix) {
        for (int i = prefix.size() - 1; i >= 0; i--) {
            if (prefix.byteAt(i) != (byte) 0xff) {
                byte[] end = prefix.substring(0, i + 1).toByteArray();
                end[i]++;
                return ByteString.copyFrom(end);
            }
        }
        return ZERO;
    }
}
