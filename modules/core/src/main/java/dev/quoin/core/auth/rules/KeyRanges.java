package dev.quoin.core.auth.rules;

import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.auth.Permission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set of keys, stored as sorted ranges. Overlapping and adjacent ranges are merged. Immutable; lookups do not
 * allocate.
 */
final class KeyRanges {
    private final byte[][] from;
    /** The exclusive end of each range. Null means unbounded, which is possible only for the last range. */
    private final byte[] @Nullable [] to;

    private KeyRanges(byte[][] from, byte[] @Nullable [] to) {
        this.from = from;
        this.to = to;
    }

    /** Returns the union of the permissions' ranges. */
    static KeyRanges of(List<Permission> permissions) {
        List<KeyRange> ranges = new ArrayList<>();
        for (Permission permission : permissions) {
            KeyRange range = KeyRange.of(
                    permission.getKey().toByteArray(), permission.getRangeEnd().toByteArray());
            // The empty key is invalid. Early versions accepted permissions on the empty key, but such permissions
            // grant nothing.
            if (range.from().length > 0 && !range.isEmpty()) {
                ranges.add(range);
            }
        }
        ranges.sort((a, b) -> Arrays.compareUnsigned(a.from(), b.from()));
        return merged(ranges);
    }

    private static KeyRanges merged(List<KeyRange> sorted) {
        List<byte[]> from = new ArrayList<>();
        List<byte @Nullable []> to = new ArrayList<>();
        for (KeyRange range : sorted) {
            int last = to.size() - 1;
            if (last >= 0 && reaches(to.get(last), range.from())) {
                to.set(last, later(to.get(last), range.to()));
            } else {
                from.add(range.from());
                to.add(range.to());
            }
        }
        return new KeyRanges(from.toArray(byte[][]::new), to.toArray(byte[][]::new));
    }

    private static boolean reaches(byte @Nullable [] end, byte[] begin) {
        return end == null || Arrays.compareUnsigned(begin, end) <= 0;
    }

    private static byte @Nullable [] later(byte @Nullable [] a, byte @Nullable [] b) {
        if (a == null || b == null) {
            return null;
        }
        return Arrays.compareUnsigned(a, b) >= 0 ? a : b;
    }

    /**
     * Returns the end of the range that contains the key, or null if that range is unbounded. Returns the array
     * {@code key} itself if the set does not contain the key.
     */
    byte @Nullable [] endOfRange(byte[] key) {
        int at = rangeOf(key);
        return at < 0 ? key : to[at];
    }

    /** Returns the index of the range that contains the key, or -1. */
    private int rangeOf(byte[] key) {
        int low = 0;
        int high = from.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(from[middle], key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        int at = low - 1;
        if (at < 0) {
            return -1;
        }
        byte[] end = to[at];
        return end == null || Arrays.compareUnsigned(key, end) < 0 ? at : -1;
    }
}
