package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;

/** Builds or clears a store's {@link VersionIndex} in small steps, so that other writes can run in between. */
public final class IndexBuilder {
    private final Store store;
    private final StorageBackend backend;
    private final VersionIndex index;
    private final StoreSize size;

    /** Creates a builder. The progress is kept in the store. */
    public IndexBuilder(Store store) {
        this.store = store;
        this.backend = store.backend();
        this.index = store.index();
        this.size = store.usage().size();
    }

    /** Returns true if {@link #step} has work. Thread-safe. */
    public boolean hasWork() {
        return index.hasWork(size.bytes());
    }

    /**
     * Builds a small part of the index between two batches.
     *
     * @return false if that must wait, because the index could take much of the volume's free space, or a generation is
     *     draining
     */
    public boolean step() {
        if (backend.room() < index.neededBytes(size.bytes())) {
            return false;
        }
        boolean surveys = index.isAbsent();
        boolean pays;
        try (ReadView view = backend.openView()) {
            pays = surveys && VersionIndex.pays(view);
        } catch (StorageException e) {
            // A snapshot may have replaced the backend during a slow survey.
            if (e.kind() == StorageException.Kind.CLOSED) {
                return false;
            }
            throw e;
        }
        store.writer().lock();
        try (WriteTxn txn = backend.begin()) {
            if (store.committed().generations().isDraining(0)) {
                // A step could pass all removed rows of that generation while it blocks the writes.
                return false;
            }
            if (surveys) {
                index.surveyed(size.bytes(), pays);
            } else if (!store.isApplyingLargeRequest()) {
                try (ReadView view = backend.openView()) {
                    index.step(view, txn);
                }
                store.writeRevision(txn, store.revision(), store.compactedDone());
                txn.commit(backend.appliedIndex());
            }
            return true;
        } catch (RuntimeException e) {
            index.discard();
            throw e;
        } finally {
            store.writer().unlock();
        }
    }
}
