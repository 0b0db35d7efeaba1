package dev.quoin.core.etcdformat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.core.store.Compaction;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.storage.Records;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a bulk load with the transactions that a backend without that capability gets. */
class KeyImportTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    @Tag("gate")
    void bulkLoadWritesTheSameRowsAsTransactions(boolean changesKeyTwice) throws Exception {
        Path file = directory.resolve("snapshot");
        BackupTest.write(history(changesKeyTwice), file);
        StorageBackend bulk = RandomStore.backend();
        restore(file, bulk);
        // The model's load is one commit, and the remaining tables take another.
        assertThat(bulk.stats().commits() == 2).isEqualTo(!changesKeyTwice);
        StorageBackend plain = RandomStore.backend();
        restore(file, (StorageBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StorageBackend.class},
                (proxy, method, arguments) ->
                        method.getName().equals("bulkLoad") ? Optional.empty() : method.invoke(plain, arguments)));

        for (Table table : Tables.ALL) {
            if (table != Tables.COUNT) {
                assertThat(Records.all(bulk, table).equals(Records.all(plain, table)))
                        .as(table.name())
                        .isTrue();
            }
        }
        NavigableMap<String, String> keys = Records.all(bulk, Tables.HEAD);
        try (StoreView view = Store.open(bulk).openView()) {
            for (String from : List.of("\0", "2", "5", "9")) {
                assertThat(view.count(new KeyRange(Records.bytes(from), null, false), view.revision()))
                        .isEqualTo(keys.tailMap(from).size());
            }
        }
    }

    private static void restore(Path file, StorageBackend backend) throws IOException {
        try (EtcdFile read = EtcdFile.open(file, Backup.TRAILER)) {
            Restorer.run(read, backend, new Restorer.Target(5, 1, 0, null), bytes -> {});
        }
    }

    private static Store history(boolean changesKeyTwice) {
        Random random = new Random(1);
        Store store = Store.open(RandomStore.backend());
        byte[] value = new byte[3_000];
        for (int index = 1; index <= 10_000; index++) {
            StoreTxn txn = store.begin();
            for (String suffix : List.of("\0", "")) {
                byte[] key = Records.bytes(random.nextInt(4_000) + suffix);
                if (random.nextInt(5) == 0) {
                    txn.delete(key);
                } else {
                    txn.put(key, value, 0, random.nextInt(value.length), random.nextInt(4) - 1);
                }
            }
            if (changesKeyTwice && index == 9_000) {
                txn.put(Records.bytes("twice"), value, 0, 1, 0);
                txn.delete(Records.bytes("twice"));
            }
            txn.endRequest();
            if (index == 5_000) {
                txn.compact(4_000);
            }
            store.commit(txn, index);
        }
        Compaction compaction = new Compaction(store, 1_000, new TestClock());
        while (store.compactedDone() < store.compacted()) {
            compaction.step();
        }
        return store;
    }
}
