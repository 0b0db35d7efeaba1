package dev.quoin.core.store;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes the keys of the history table. A history key consists of the user key and a revision. Revisions sort in
 * descending order, so one seek finds the version that is visible at a given revision.
 *
 * <p>A zero byte in the user key is escaped as 00 FF, and the user key is terminated by 00 00. This encoding preserves
 * the order of arbitrary user keys. The bitwise complement of the revision follows, as 8 big-endian bytes.
 */
public final class HistoryKey {
    private static final int TERMINATOR = 2;
    private static final int SUFFIX = TERMINATOR + Long.BYTES;

    private HistoryKey() {}

    /** Returns the row key of a version. It is also the seek target for the version visible at {@code revision}. */
    public static byte[] of(byte[] userKey, long revision) {
        byte[] key = escaped(userKey, SUFFIX);
        ByteBuffer.wrap(key).putLong(key.length - Long.BYTES, ~revision);
        return key;
    }

    /** Returns a bound that sorts before all rows of a key and after all rows of smaller keys. */
    public static byte[] lowerBound(byte[] userKey) {
        return escaped(userKey, TERMINATOR);
    }

    /** Returns the revision of a row. */
    public static long revision(ByteBuffer row) {
        return ~row.getLong(row.limit() - Long.BYTES);
    }

    /** Returns the user key of a row. */
    public static byte[] userKey(ByteBuffer row) {
        int end = row.limit() - SUFFIX;
        byte[] key = new byte[end - row.position()];
        row.get(row.position(), key);
        int size = 0;
        for (int i = 0; i < key.length; i++) {
            byte b = key[i];
            key[size++] = b;
            i += b == 0 ? 1 : 0;
        }
        return size == key.length ? key : Arrays.copyOf(key, size);
    }

    /** Returns the length of the user key of a row. */
    static int userKeyBytes(ByteBuffer row) {
        int end = row.limit() - SUFFIX;
        int bytes = end - row.position();
        for (int i = row.position(); i < end; i++) {
            if (row.get(i) == 0) {
                bytes--;
                i++;
            }
        }
        return bytes;
    }

    private static byte[] escaped(byte[] userKey, int suffix) {
        int zeros = 0;
        for (byte b : userKey) {
            zeros += b == 0 ? 1 : 0;
        }
        byte[] key = Arrays.copyOf(userKey, userKey.length + zeros + suffix);
        if (zeros > 0) {
            escape(userKey, key);
        }
        return key;
    }

    private static void escape(byte[] userKey, byte[] target) {
        int at = 0;
        for (byte b : userKey) {
            target[at++] = b;
            if (b == 0) {
                target[at++] = (byte) 0xFF;
            }
        }
    }
}
