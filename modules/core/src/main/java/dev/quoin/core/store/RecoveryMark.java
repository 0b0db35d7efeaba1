package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;

/**
 * Records that a state comes from a recovery, and must serve no client before its revision has been raised. The mark
 * holds the recovery's ID, so that the replay of an earlier recovery's entry does not remove it.
 */
public final class RecoveryMark {
    /** The ID in a state without a mark. */
    public static final long NONE = 0;

    private RecoveryMark() {}

    /** Returns the ID of the recovery, or {@link #NONE}. */
    public static long read(ReadView view) {
        return StoreMeta.RECOVERY.read(view, NONE);
    }

    /** Returns the ID of the recovery, or {@link #NONE}. Thread-safe. */
    public static long read(Store store) {
        try (ReadView view = store.backend().openView()) {
            return read(view);
        }
    }

    /**
     * Durably marks a store, or with {@link #NONE} removes any mark. Thread-safe; blocks until the current batch has
     * ended.
     */
    public static void write(Store store, long id) {
        if (id == NONE && read(store) == NONE) {
            return;
        }
        store.writer().lock();
        try (WriteTxn txn = store.backend().begin()) {
            if (id == NONE) {
                remove(txn, read(txn));
            } else {
                StoreMeta.RECOVERY.write(txn, id);
                StoreFormat.raise(txn, StoreFormat.WITH_RECOVERY_MARK);
            }
            txn.commit(store.backend().appliedIndex());
        } finally {
            store.writer().unlock();
        }
        store.backend().sync();
    }

    /** Removes the mark if it belongs to a recovery. */
    public static void remove(WriteTxn txn, long id) {
        if (id != NONE && read(txn) == id) {
            StoreMeta.RECOVERY.delete(txn);
            StoreMeta.FORMAT.write(txn, StoreFormat.WITH_GENERATIONS);
        }
    }
}
