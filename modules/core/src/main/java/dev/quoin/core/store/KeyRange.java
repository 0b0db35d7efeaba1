package dev.quoin.core.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a request selects with {@code key} and {@code range_end}. If {@code range_end} is empty, the range is
 * one key. If {@code range_end} is a single zero byte, the range has all keys from {@code key} on. Any other
 * {@code range_end} is an exclusive end, so the range is empty unless that end is greater than {@code key}.
 *
 * @param from the first key
 * @param to the exclusive end, or null if unbounded
 * @param single whether the range is the single key {@code from}
 */
public record KeyRange(byte[] from, byte @Nullable [] to, boolean single) {
    /** Creates a range from the API's {@code key} and {@code range_end}. */
    public static KeyRange of(byte[] key, byte[] rangeEnd) {
        if (rangeEnd.length == 0) {
            return new KeyRange(key, Keys.after(key), true);
        }
        boolean open = rangeEnd.length == 1 && rangeEnd[0] == 0;
        return new KeyRange(key, open ? null : rangeEnd, false);
    }

    /** Returns the range of all keys that begin with a prefix. */
    public static KeyRange ofPrefix(byte[] prefix) {
        for (int last = prefix.length - 1; last >= 0; last--) {
            if (prefix[last] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix, last + 1);
                end[last]++;
                return new KeyRange(prefix, end, false);
            }
        }
        return new KeyRange(prefix, null, false);
    }

    /** Returns the part of this range that a scan visits after {@code key}. */
    public KeyRange beyond(byte[] key, boolean descending) {
        return descending ? new KeyRange(from, key, false) : new KeyRange(Keys.after(key), to, false);
    }

    /** Returns true if the range cannot contain any key. */
    public boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    public boolean contains(byte[] key) {
        return single
                ? Arrays.equals(from, key)
                : Arrays.compareUnsigned(from, key) <= 0 && (to == null || Arrays.compareUnsigned(key, to) < 0);
    }
}
