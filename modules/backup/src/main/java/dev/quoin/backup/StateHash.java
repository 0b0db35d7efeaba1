package dev.quoin.backup;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.Table;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/**
 * Hashes of the state that a replay must reproduce. They do not depend on the backend or on the compactor's progress.
 *
 * @param keys the hash that {@code HashKV} returns
 * @param leases a CRC-32C of the leases
 * @param auth a CRC-32C of the users, the roles and the auth settings
 */
public record StateHash(int keys, int leases, int auth) {
    /**
     * Hashes a view. Reads the whole store.
     *
     * @param stop polled periodically; see {@link KeyHash}
     */
    public static StateHash of(StoreView view, BooleanSupplier stop) {
        return new StateHash(
                KeyHash.of(view, 0, stop).hash(),
                rows(view, Tables.LEASE),
                rows(view, Tables.AUTH, Tables.AUTH_USER, Tables.AUTH_ROLE));
    }

    private static int rows(StoreView view, Table... tables) {
        CRC32C crc = new CRC32C();
        for (Table table : tables) {
            try (Cursor rows = view.backend().sweep(table, null, null)) {
                for (boolean on = rows.first(); on; on = rows.next()) {
                    crc.update(rows.key().duplicate());
                    crc.update(rows.value().duplicate());
                }
            }
        }
        return (int) crc.getValue();
    }

    @Override
    public String toString() {
        return "keys " + Integer.toUnsignedString(keys) + ", leases " + Integer.toUnsignedString(leases) + ", auth "
                + Integer.toUnsignedString(auth);
    }
}
