package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;

/**
 * The revision that was created by the last recovery that raised the revision.
 *
 * <p>etcd stores this revision in its key bucket, as a row that has no value. etcd indexes that row as a version of the
 * empty key. No request can change the empty key, so the row survives every compaction and is part of every hash. Only
 * a later bump supersedes the row. Quoin keeps the revision in the meta table, and adds etcd's row when it computes a
 * hash or writes an etcd database file.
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

    /** Raises the revision of a store that is not open, and marks all of its history as compacted. */
    public static void add(WriteTxn txn, long amount) {
        long revision = Math.addExact(StoreMeta.REVISION.read(txn, Store.FIRST_REVISION), amount);
        StoreMeta.REVISION.write(txn, revision);
        StoreMeta.COMPACTED.write(txn, revision);
        write(txn, revision);
    }

    /** Stores the revision. */
    public static void write(WriteTxn txn, long revision) {
        txn.put(Tables.META, ROW, Keys.ofLong(revision));
    }
}
