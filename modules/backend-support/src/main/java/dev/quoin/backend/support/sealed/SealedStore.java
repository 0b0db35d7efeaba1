package dev.quoin.backend.support.sealed;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.support.Fsync;
import dev.quoin.backend.support.StorageErrors;
import dev.quoin.backend.support.layered.BaseStore;
import dev.quoin.backend.support.layered.BaseView;
import dev.quoin.backend.support.layered.Memtable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The engine beneath the memtable: B+trees whose encrypted pages are stored in another backend. */
final class SealedStore implements BaseStore {
    private final Path directory;
    private final StorageBackend inner;
    private final Pages pages;
    private final States states;
    private final Freed freed;
    /** Serializes changes, which come from memtable flushes, space reclamation and the re-encryption thread. */
    private final Object writing = new Object();

    /**
     * The encryption keys that are persisted for the next time the store is opened. A key that is removed from this
     * field stays in memory, because readers may still use older pages that were encrypted with the key.
     */
    private StoreKeys stored;

    /** The memtable that was written to the underlying backend but not yet synced, because the disk was full. */
    private @Nullable Memtable unsynced;

    /** The error of a change that did not fit. The underlying backend allows no commit after a failed one. */
    private @Nullable StorageException failedChange;

    private volatile boolean failsWhenFull;
    private final Renewal renewal;

    /**
     * Creates a store on an open backend.
     *
     * @param opened the backend's metadata and encryption keys
     * @param renews true to re-encrypt pages that use old keys; false if the store is about to be decrypted
     */
    SealedStore(Path directory, StorageBackend inner, Opened opened, boolean renews) {
        this.directory = directory;
        this.inner = inner;
        this.pages = new Pages(inner, Layout.PAGES, directory, opened.keys());
        this.states = new States(opened.state());
        this.freed = opened.freed();
        this.stored = opened.keys();
        this.renewal = new Renewal(this);
        if (renews && opened.keys().eras().size() > 1) {
            renewal.start();
        }
    }

    Pages pages() {
        return pages;
    }

    State present() {
        return states.present();
    }

    @Override
    public long appliedIndex() {
        return inner.appliedIndex();
    }

    @Override
    public BaseView openView() {
        return new SealedView(pages, states);
    }

    @Override
    public void apply(Memtable writes, long appliedIndex) {
        synchronized (writing) {
            if (unsynced != writes) {
                change(writes(writes), appliedIndex);
                unsynced = writes;
            }
            inner.sync();
            unsynced = null;
        }
    }

    private static List<List<TreeChange.Write>> writes(Memtable writes) {
        List<List<TreeChange.Write>> byTable = new ArrayList<>();
        for (int ordinal = 0; ordinal < writes.tables(); ordinal++) {
            List<TreeChange.Write> ofTable = new ArrayList<>();
            writes.forEach(ordinal, (key, value) -> ofTable.add(new TreeChange.Write(key, value)));
            byTable.add(ofTable);
        }
        return byTable;
    }

    /** Rewrites the given records unchanged, encrypted with the newest key. */
    void renew(int table, List<TreeChange.Write> again) {
        synchronized (writing) {
            List<List<TreeChange.Write>> byTable = new ArrayList<>();
            for (int i = 0; i < table; i++) {
                byTable.add(List.of());
            }
            byTable.add(again);
            change(byTable, inner.appliedIndex());
            inner.sync();
        }
    }

    /** Drops the old keys. All pages must already be encrypted with the newest key. */
    void forgetOldKeys() {
        synchronized (writing) {
            stored = StoreKeys.of(pages.keys().newest().seal());
            change(List.of(), inner.appliedIndex());
            inner.sync();
        }
    }

    /** Applies the writes and publishes the new state, which becomes durable with the next sync. */
    private void change(List<List<TreeChange.Write>> byTable, long index) {
        if (failedChange != null) {
            throw new StorageException(failedChange.kind(), String.valueOf(failedChange.getMessage()), failedChange);
        }
        try (Change change = new Change(inner, pages, states.present())) {
            List<Root> roots = new ArrayList<>(states.present().roots());
            for (int i = 0; i < byTable.size(); i++) {
                roots.set(i, new TreeChange(change).apply(roots.get(i), byTable.get(i)));
            }
            states.publish(change.commit(roots, index, stored, freed, states.oldest()), change.freedBytes());
        } catch (StorageException e) {
            if (failsWhenFull && e.kind() == StorageException.Kind.FULL) {
                failedChange = e;
            }
            throw e;
        }
    }

    @Override
    public void failWhenFull() {
        failsWhenFull = true;
        inner.failWhenFull();
    }

    @Override
    public long diskBytes() {
        return inner.stats().diskBytes();
    }

    /** Excludes the pages that only open views need, so that the member notices the cost of a stalled reader. */
    @Override
    public long inUseBytes() {
        return Math.max(0, inner.stats().inUseBytes() - states.retainedBytes());
    }

    /** A view of this store uses a view of the underlying backend only while it reads a page. */
    @Override
    public int maxClientViews() {
        return Integer.MAX_VALUE;
    }

    @Override
    public long roomForDeletions() {
        return inner.roomForDeletions();
    }

    @Override
    public long room() {
        return inner.room();
    }

    @Override
    public long memoryBytes() {
        return Math.max(0, inner.stats().memoryBytes());
    }

    @Override
    public void checkpoint(Path target) {
        Path copy = target.toAbsolutePath().normalize();
        try {
            Files.createDirectory(copy);
            try {
                inner.checkpoint(copy.resolve(SealedBackendProvider.FOLDER));
            } catch (UnsupportedOperationException e) {
                Files.delete(copy);
                throw e;
            }
            Fsync.directory(copy);
            Fsync.directory(copy.resolve(".."));
        } catch (IOException e) {
            throw StorageErrors.of(copy, e);
        }
    }

    @Override
    public void reclaim() {
        synchronized (writing) {
            change(List.of(), inner.appliedIndex());
            inner.sync();
        }
        inner.reclaim();
    }

    @Override
    public void close() {
        renewal.close();
        inner.close();
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
