package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Which keys hang on which lease: rows of eight bytes of lease id and the user key. */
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

    /** The keys of a lease, in order. */
    public static List<byte[]> of(ReadView view, long lease) {
        List<byte[]> keys = new ArrayList<>();
        forEach(view, lease, Long.MAX_VALUE, keys::add);
        return keys;
    }

    /** Visits the first keys of a lease in ascending order, at most {@code limit} of them. */
    public static void forEach(ReadView view, long lease, long limit, Consumer<byte[]> visitor) {
        try (Cursor rows = cursor(view, lease, Keys.EMPTY)) {
            long visited = 0;
            for (boolean on = rows.first(); on && visited++ < limit; on = rows.next()) {
                visitor.accept(key(rows.key()));
            }
        }
    }

    /** Returns about {@code bytes} of the keys of a lease, starting at a key; empty if there are no more. */
    static List<byte[]> chunk(ReadView view, long lease, byte[] from, int bytes) {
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

    private static byte[] row(long lease, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(lease)
                .put(key)
                .array();
    }
}
