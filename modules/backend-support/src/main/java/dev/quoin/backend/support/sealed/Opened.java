package dev.quoin.backend.support.sealed;

import dev.quoin.api.host.Seal;
import dev.quoin.api.host.Sealing;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.support.StorageErrors;
import java.nio.file.Path;
import java.util.List;

/**
 * The metadata that is read from the underlying backend at open.
 *
 * @param keys the encryption keys of the pages
 * @param state the tree roots
 * @param freed the pages that are waiting to be deleted
 */
record Opened(StoreKeys keys, State state, Freed freed) {
    /**
     * Reads an existing store or initializes a new one. If the master key was rotated after the store was written, this
     * method adds a new data key. All pages that are written from then on are encrypted with the new data key.
     *
     * @param onlyReads true to write nothing to the store
     */
    static Opened of(
            Path directory,
            StorageBackend inner,
            List<String> tables,
            Sealing sealing,
            String owner,
            boolean onlyReads) {
        try (ReadView view = inner.openView()) {
            byte[] keys = view.getArray(Layout.STATE, Layout.KEYS);
            byte[] roots = view.getArray(Layout.STATE, Layout.ROOTS);
            if (keys == null && roots == null && inner.appliedIndex() == 0) {
                if (!sealing.isOn()) {
                    throw StorageErrors.incompatible(directory
                            + ": the partly created encrypted store has no key: start with encryption enabled");
                }
                Opened fresh =
                        new Opened(StoreKeys.of(sealing.create(owner)), State.FIRST.arrange(tables), new Freed(0));
                if (onlyReads) {
                    return fresh;
                }
                fresh.removeUnfinished(inner, view);
                // Write the metadata immediately, so that even an empty store records that it is encrypted and which
                // key it uses.
                fresh.write(inner);
                return fresh;
            }
            if (keys == null || roots == null) {
                throw StorageErrors.corrupt(directory, "the encryption keys or the roots of its tables are missing");
            }
            StoreKeys known = StoreKeys.decode(directory, keys, sealing, owner);
            byte[] plain = known.newest().seal().open(Layout.ROOTS_POSITION, roots);
            if (plain == null) {
                throw StorageErrors.corrupt(directory, "the roots of its encrypted tables are damaged");
            }
            State state = State.decode(directory, plain).arrange(tables);
            Opened found = new Opened(known, state, Freed.read(view, state));
            if (onlyReads) {
                return found;
            }
            found.removeUnfinished(inner, view);
            return sealing.isOn() && !known.newest().seal().isCurrent()
                    ? found.withNewKey(inner, sealing.create(owner))
                    : found;
        }
    }

    /** Deletes the orphan pages of an interrupted change. */
    private void removeUnfinished(StorageBackend inner, ReadView view) {
        try (Cursor unfinished = view.cursor(Layout.PAGES, Pages.key(state.nextPage()), null)) {
            if (unfinished.first()) {
                try (PartWriter writer = new PartWriter(inner)) {
                    do {
                        byte[] key = new byte[Long.BYTES];
                        unfinished.key().get(0, key);
                        writer.delete(Layout.PAGES, key);
                    } while (unfinished.next());
                    writer.txn().commit(inner.appliedIndex());
                }
            }
        }
    }

    private Opened withNewKey(StorageBackend inner, Seal seal) {
        Opened renewed = new Opened(keys.with(state.nextPage(), seal), state, freed);
        renewed.write(inner);
        return renewed;
    }

    private void write(StorageBackend inner) {
        try (WriteTxn txn = inner.begin()) {
            txn.put(Layout.STATE, Layout.KEYS, keys.encode());
            txn.put(Layout.STATE, Layout.ROOTS, keys.newest().seal().seal(Layout.ROOTS_POSITION, state.encode()));
            txn.commit(inner.appliedIndex());
        }
        inner.sync();
    }
}
