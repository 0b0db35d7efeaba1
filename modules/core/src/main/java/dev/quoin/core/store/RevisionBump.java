package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;

/**
 * The revision that the last restore with {@code --bump-revision} created.
 *
 * <p>etcd stores it as a row without a value in the key bucket, and indexes that row as a version of the empty key. No
 * request can change the empty key, so the row survives every compaction and is part of every hash. Only a later bump
 * supersedes it. Quoin keeps the revision in the meta table, and adds the row to hashes and to etcd database files.
 */
public final class RevisionBump {
    /** The store has never been bumped. */
    public static final long NONE = 0;

    private static final byte[] ROW = "revision_bump".getBytes(US_ASCII);

    private RevisionBump() {}

    /** Returns the revision, or {@link #NONE}. It is never above the compacted revision. */
    public static long read(ReadView view) {
        ByteBuffer found = view.get(Tables.META, ROW);
        return found == null ? NONE : found.getLong(found.position());
    }

    /** Stores the revision. */
    public static void write(WriteTxn txn, long revision) {
        txn.put(Tables.META, ROW, Keys.ofLong(revision));
    }
}
