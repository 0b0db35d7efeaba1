package dev.quoin.core.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.KnobSettings;
import dev.quoin.core.tuning.Tuning;
import org.junit.jupiter.api.Test;

class IndexBuilderTest {
    private static final int VERSIONS = 2000;

    /** On RocksDB, a new cursor decodes a block of each unmerged file, while the build holds the writer's lock. */
    @Test
    void opensNoCursorForEachVersion() {
        ObservedBackend backend = new ObservedBackend();
        Store store = Store.open(backend, Tuning.of(KnobSettings.parse("core.index-above-bytes=1")));
        StoreTxn txn = store.begin();
        for (int i = 0; i < VERSIONS; i++) {
            txn.put(("key" + i % 10).getBytes(US_ASCII), new byte[2000], 0, 2000, 0);
            txn.endRequest();
        }
        store.commit(txn, 1);
        long before = backend.reads();

        IndexBuilder index = new IndexBuilder(store);
        while (index.hasWork()) {
            index.step();
        }

        // Reading a row takes 3 calls, and so does a seek with a new cursor.
        assertThat(backend.reads() - before).isBetween(3L * VERSIONS, 5L * VERSIONS);
        try (StoreView view = store.openView()) {
            assertThat(view.hasIndex()).isTrue();
        }
    }
}
