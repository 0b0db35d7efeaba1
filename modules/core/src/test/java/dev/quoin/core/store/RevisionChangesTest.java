package dev.quoin.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import org.junit.jupiter.api.Test;

class RevisionChangesTest {
    private static final int KEYS = 100;

    /** RocksDB copies a key or a value for each call, and hashes and snapshots load every revision. */
    @Test
    void readsTheKeyAndTheValueOfEachRowOnce() {
        ObservedBackend backend = new ObservedBackend();
        Store store = Store.open(backend);
        StoreTxn txn = store.begin();
        for (int i = 0; i < KEYS; i++) {
            txn.put(Keys.ofLong(i), Keys.EMPTY, 0, 0, 0);
        }
        txn.endRequest();
        store.commit(txn, 1);

        try (StoreView view = store.openView();
                Cursor rows = view.logAfter(Store.FIRST_REVISION);
                RevisionChanges changes = new RevisionChanges(view.tuning())) {
            assertThat(rows.first()).isTrue();
            long before = backend.reads();
            assertThat(changes.load(rows)).isFalse();
            assertThat(backend.reads() - before)
                    .as("calls of key, value and next")
                    .isEqualTo(3 * KEYS);
            assertThat(changes.revision()).isEqualTo(store.revision());
        }
    }
}
