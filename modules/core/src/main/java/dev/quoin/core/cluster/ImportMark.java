package dev.quoin.core.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.store.Keys;
import dev.quoin.core.store.Tables;
import java.nio.ByteBuffer;

/**
 * Records the last log index that a member had when it was imported from etcd. The import is unconfirmed until the
 * member has applied an entry after that index. Only such an entry proves that the cluster has committed something new.
 * {@link #isUnconfirmed} compares the recorded index with the applied index, so the record never needs to be removed.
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

    /** Returns whether the data was imported and the member has not yet applied any entry after the imported log. */
    public static boolean isUnconfirmed(StorageBackend backend) {
        try (ReadView view = backend.openView()) {
            ByteBuffer found = view.get(Tables.META, ROW);
            return found != null && backend.appliedIndex() <= found.getLong(found.position());
        }
    }
}
