package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The index from leases to their attached keys. A row key is the 8-byte lease ID followed by the user key. */
public final class LeaseKeys {
    private LeaseKeys() {}

    static void move(WriteTxn txn, byte[] key, long from, long to) {
        if (from == to) {
            return;
        }
        if (from != 0) {
            txn.delete(Tables.LEASE_KEY, row(from, key));
        }
        if (to != 0) {
            txn.put(Tables.LEASE_KEY, row(to, key), Keys.EMPTY);
        }
    }

    /**
     * Visits the keys of a lease in ascending order, until the visitor returns false.
     *
     * @return true if the visitor accepted all keys
     */
    public static boolean forEach(ReadView view, long lease, Predicate<byte[]> visitor) {
        return visit(cursor(view, lease, Keys.EMPTY), visitor);
    }

    /** Visits the keys of all leases, like {@link #forEach}. */
    public static boolean forEachLeased(ReadView view, Predicate<byte[]> visitor) {
        return visit(view.cursor(Tables.LEASE_KEY, null, null), visitor);
    }

    private static boolean visit(Cursor rows, Predicate<byte[]> visitor) {
        try (rows) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                if (!visitor.test(key(rows.key()))) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Returns a lease's keys, starting at {@code from}, up to a total size of about {@code bytes}. The list is empty if
     * there are no more keys.
     */
    public static List<byte[]> chunk(ReadView view, long lease, byte[] from, int bytes) {
        List<byte[]> keys = new ArrayList<>();
        try (Cursor rows = cursor(view, lease, from)) {
            long left = bytes;
            for (boolean on = rows.first(); on && left > 0; on = rows.next()) {
                left -= rows.key().remaining();
                keys.add(key(rows.key()));
            }
        }
        return keys;
    }

    private static Cursor cursor(ReadView view, long lease, byte[] from) {
        return view.cursor(Tables.LEASE_KEY, row(lease, from), lease == -1L ? null : row(lease + 1, Keys.EMPTY));
    }

    private static byte[] key(ByteBuffer row) {
        return Keys.copy(row.slice(row.position() + Long.BYTES, row.remaining() - Long.BYTES));
    }

    static byte[] row(long lease, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(lease)
                .put(key)
                .array();
    }
}
