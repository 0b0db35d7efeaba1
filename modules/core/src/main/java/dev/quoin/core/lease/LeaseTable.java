package dev.quoin.core.lease;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The lease table: lease ID → granted TTL and checkpointed remaining TTL, each in seconds as 8 bytes. */
public final class LeaseTable {
    private LeaseTable() {}

    /**
     * A stored lease.
     *
     * @param id the lease ID
     * @param ttlSeconds the granted TTL
     * @param remainingSeconds the checkpointed remaining TTL, or 0 if there is no checkpoint
     */
    public record Row(long id, long ttlSeconds, long remainingSeconds) {
        /** Returns the TTL that the lease gets when a leader takes it over. */
        public long secondsLeft() {
            return remainingSeconds > 0 ? remainingSeconds : ttlSeconds;
        }
    }

    /** Returns a lease, or null if it does not exist. */
    public static @Nullable Row find(ReadView view, long id) {
        ByteBuffer found = view.get(Tables.LEASE, Keys.ofLong(id));
        return found == null ? null : row(id, found);
    }

    /** Returns true if a lease exists in a view. */
    public static boolean exists(StoreView view, long id) {
        return find(view.backend(), id) != null;
    }

    /** Writes a lease. */
    static void put(WriteTxn txn, Row row) {
        byte[] value = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(row.ttlSeconds())
                .putLong(row.remainingSeconds())
                .array();
        txn.put(Tables.LEASE, Keys.ofLong(row.id()), value);
    }

    static void delete(WriteTxn txn, long id) {
        txn.delete(Tables.LEASE, Keys.ofLong(id));
    }

    /** Returns the number of leases, by a scan. */
    static int count(ReadView view) {
        int count = 0;
        try (Cursor rows = view.cursor(Tables.LEASE, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                count++;
            }
        }
        return count;
    }

    /** Visits all leases, in the order of their ids. */
    public static void forEach(ReadView view, Consumer<Row> visitor) {
        try (Cursor rows = view.cursor(Tables.LEASE, null, null)) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                visitor.accept(row(rows.key().getLong(rows.key().position()), rows.value()));
            }
        }
    }

    /**
     * Visits up to {@code max} leases.
     *
     * @param from the key to start at, or null for the first lease
     * @return the key to continue at, or null if all leases have been visited
     */
    static byte @Nullable [] forSome(ReadView view, byte @Nullable [] from, int max, Consumer<Row> visitor) {
        try (Cursor rows = view.cursor(Tables.LEASE, from, null)) {
            boolean on = rows.first();
            for (int seen = 0; on && seen < max; seen++) {
                visitor.accept(row(rows.key().getLong(rows.key().position()), rows.value()));
                on = rows.next();
            }
            return on ? Keys.copy(rows.key()) : null;
        }
    }

    private static Row row(long id, ByteBuffer value) {
        int at = value.position();
        return new Row(id, value.getLong(at), value.getLong(at + Long.BYTES));
    }
}
