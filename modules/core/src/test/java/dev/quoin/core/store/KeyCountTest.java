package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.WriteTxn;
import org.junit.jupiter.api.Test;

/** The count of a range is exact, in whatever order its keys were created. */
class KeyCountTest {
    private static final int KEYS = 5 * BlockCounts.MAX_KEYS;

    private final ObservedBackend backend = new ObservedBackend();

    @Test
    void countsKeysThatWereCreatedInDescendingOrder() {
        requireExactCounts(fillDescending());
    }

    @Test
    void repairsTheCountsOfAnEarlierRelease() {
        fillDescending();
        skewCounts();
        requireExactCounts(Store.open(backend));
    }

    @Test
    void repairsTheCountsInASnapshotFromAnEarlierRelease() {
        fillDescending();
        skewCounts();
        ObservedBackend receiver = new ObservedBackend();
        Store store = Store.open(receiver);
        store.replace(() -> receiver.replaceWith(backend));
        requireExactCounts(store);
    }

    private Store fillDescending() {
        Store store = Store.open(backend);
        StoreTxn txn = store.begin();
        for (int i = KEYS - 1; i >= 0; i--) {
            txn.put(key(i), Keys.EMPTY, 0, 0, 0);
        }
        txn.endRequest();
        store.commit(txn, 1);
        return store;
    }

    /** Simulates an earlier release's data: one key is counted in the wrong block, and the counts are not verified. */
    private void skewCounts() {
        try (WriteTxn txn = backend.begin()) {
            try (Cursor blocks = txn.cursor(Tables.COUNT, null, null)) {
                blocks.first();
                txn.put(
                        Tables.COUNT,
                        Keys.copy(blocks.key()),
                        Keys.ofLong(blocks.value().getLong(0) - 1));
                blocks.last();
                txn.put(
                        Tables.COUNT,
                        Keys.copy(blocks.key()),
                        Keys.ofLong(blocks.value().getLong(0) + 1));
            }
            txn.delete(Tables.META, "counts_verified".getBytes(UTF_8));
            txn.commit(1);
        }
    }

    private static void requireExactCounts(Store store) {
        try (StoreView view = store.openView()) {
            for (int i = 0; i < KEYS; i += 500) {
                assertThat(view.count(new KeyRange(key(i), null, false), 2)).isEqualTo(KEYS - i);
            }
        }
    }

    private static byte[] key(int number) {
        return "key-%05d".formatted(number).getBytes(UTF_8);
    }
}
