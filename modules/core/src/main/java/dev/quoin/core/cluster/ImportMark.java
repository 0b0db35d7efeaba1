package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;

/**
 * Records the last log index of a member imported from etcd. The import counts as unconfirmed until the member has
 * applied a later entry, which its cluster must have committed. So the mark never needs to be removed.
 */
public final class ImportMark {
    private static final byte[] ROW = "imported".getBytes(US_ASCII);

    private ImportMark() {}

    /** Writes the mark durably. */
    public static void write(StorageBackend backend, long lastIndex) {
        try (WriteTxn txn = backend.begin()) {
            txn.put(Tables.META, ROW, Keys.ofLong(lastIndex));
            txn.commit(backend.appliedIndex());
        }
        backend.sync();
    }

    /** Returns whether the data was imported and has applied no entry beyond the imported log. */
    public static boolean isUnconfirmed(StorageBackend backend) {
        try (ReadView view = backend.openView()) {
            ByteBuffer found = view.get(Tables.META, ROW);
            return found != null && backend.appliedIndex() <= found.getLong(found.position());
        }
    }
}
