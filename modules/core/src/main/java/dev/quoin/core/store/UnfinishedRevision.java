package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.tuning.Tuning;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a store in which a large revision is only partly committed, and rolls that revision back after a crash.
 *
 * <p>Two invariants hold while the mark is set. First, the stored revision, size and applied index still have their
 * values from before the unfinished request. Second, that request has changed only the tables that store keys. Each
 * changed key has a row in the revision log, and that row identifies the key's previous version. The changes can
 * therefore be undone without a separate undo log. After the rollback, the consensus engine applies the entry again.
 *
 * <p>The mark is a special format version, so that earlier releases refuse to open the store instead of serving a
 * partial revision.
 */
final class UnfinishedRevision {
    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedRevision.class);

    private static final long FORMAT = 4;

    private UnfinishedRevision() {}

    static boolean isMarked(ReadView view) {
        return StoreMeta.FORMAT.read(view, 0) == FORMAT && StoreMeta.FORMAT_BEFORE.get(view) != null;
    }

    /** Sets the mark in the transaction that holds the first part. */
    static void mark(WriteTxn txn) {
        StoreMeta.FORMAT_BEFORE.write(txn, StoreMeta.FORMAT.read(txn, StoreFormat.BASE));
        StoreMeta.FORMAT.write(txn, FORMAT);
    }

    /** Removes the mark in the transaction that holds the last part. */
    static void unmark(WriteTxn txn) {
        StoreMeta.FORMAT.write(txn, StoreMeta.FORMAT_BEFORE.read(txn, StoreFormat.BASE));
        StoreMeta.FORMAT_BEFORE.delete(txn);
    }

    /**
     * Rolls back the unfinished revision, if there is one. Each key is restored in the same transaction that removes
     * its row from the revision log, so the rollback can itself be interrupted.
     */
    static void rollBack(StorageBackend backend, Tuning tuning) {
        long revision;
        Generations generations;
        try (ReadView view = backend.openView()) {
            if (!isMarked(view)) {
                return;
            }
            revision = StoreMeta.REVISION.read(view, Store.FIRST_REVISION) + 1;
            generations = Generations.read(view);
        }
        LOG.atInfo().addKeyValue("revision", revision).log("rolling back a partly applied revision");
        KnownBlocks blocks = new KnownBlocks(tuning.knownBlocks());
        byte[] position = LogRow.lowerBound(revision);
        boolean more = true;
        while (more) {
            try (WriteTxn txn = backend.begin()) {
                BlockCounts counts = new BlockCounts(txn, BlockCounts.maxKeys(tuning), blocks);
                try (Cursor rows = txn.cursor(Tables.LOG, position, null)) {
                    more = rows.first();
                    for (long bytes = 0; more && bytes <= tuning.partBytes(); more = rows.next()) {
                        position = Keys.after(Keys.copy(rows.key()));
                        bytes += restore(txn, generations, counts, LogRow.read(rows.key(), rows.value()));
                    }
                }
                counts.flush();
                counts.close();
                if (!more) {
                    unmark(txn);
                }
                txn.commit(backend.appliedIndex());
            }
        }
    }

    /** Undoes the change of one key, and returns the approximate heap size of the writes. */
    private static long restore(WriteTxn txn, Generations generations, BlockCounts counts, LogRow row) {
        byte[] key = row.key();
        byte[] written = row.deletion() ? null : required(txn.getArray(Tables.HEAD, key), row);
        byte[] previous = null;
        if (row.previous() != 0) {
            byte[] historyKey = generations.rowOf(row.revision(), HistoryKey.of(key, row.previous()));
            previous = required(txn.getArray(Tables.HISTORY, historyKey), row);
            txn.delete(Tables.HISTORY, historyKey);
            txn.put(Tables.HEAD, key, previous);
        } else {
            txn.delete(Tables.HEAD, key);
        }
        if (row.deletion()) {
            txn.delete(Tables.HISTORY, generations.rowOf(row.revision(), HistoryKey.of(key, row.revision())));
        }
        if (written == null && previous != null) {
            counts.created(key);
        } else if (written != null && previous == null) {
            counts.deleted(key);
        }
        LeaseKeys.move(txn, key, written == null ? 0 : leaseOf(written), previous == null ? 0 : leaseOf(previous));
        txn.delete(Tables.LOG, LogRow.key(row.revision(), key));
        return KeyRows.heapBytes(key, previous == null ? 0 : previous.length);
    }

    private static byte[] required(byte @Nullable [] record, LogRow row) {
        if (record == null) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    "cannot roll back the partly applied revision " + row.revision()
                            + ": a version that the revision log refers to is missing");
        }
        return record;
    }

    private static long leaseOf(byte[] record) {
        return new KvRecord().read(ByteBuffer.wrap(record)).lease();
    }
}
