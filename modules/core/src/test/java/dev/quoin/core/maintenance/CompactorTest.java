package dev.quoin.core.maintenance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.host.Clock;
import dev.quoin.api.host.Host;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the pace of the compactor, and the end of a compaction. */
class CompactorTest {
    private static final int REVISIONS = 2000;
    private static final int REST_FACTOR = 1000;

    private final SimHost host = SimHost.alone(1);

    @Test
    void furtherCompactionsDoNotShortenTheRest() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        try (StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL))) {
            Store store = filled(backend);
            try (Compactor compactor = new Compactor(hostWhoseWorkTakesTime(), store, REST_FACTOR)) {
                for (int i = 0; i < 50; i++) {
                    StoreTxn txn = store.begin();
                    txn.compact(REVISIONS - 50 + i);
                    store.commit(txn, 2 + i);
                    compactor.committed();
                }
                host.simulation().runFor(Duration.ofMillis(500));
                assertThat(store.compactedDone()).isLessThan(REVISIONS - 50);

                host.simulation().runFor(Duration.ofSeconds(10));
                assertThat(store.compactedDone()).isEqualTo(store.compacted());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "2000, 1"})
    void onlyALargeCompactionEndsWithASync(int revision, int expectedSyncs) {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        try (StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL))) {
            Store store = filled(backend);
            List<Runnable> syncs = new ArrayList<>();
            AtomicBoolean isFinished = new AtomicBoolean();
            try (Compactor compactor = new Compactor(host, store, 0)) {
                compactor.syncThrough(syncs::add);
                compactor.whenRemoved(revision, () -> isFinished.set(true));
                StoreTxn txn = store.begin();
                txn.compact(revision);
                store.commit(txn, 2);
                compactor.committed();
                host.simulation().runFor(Duration.ofSeconds(1));
                assertThat(syncs).hasSize(expectedSyncs);
                assertThat(isFinished.get()).isEqualTo(syncs.isEmpty());

                syncs.forEach(Runnable::run);
                host.simulation().runFor(Duration.ofSeconds(1));
                assertThat(isFinished).isTrue();
            }
        }
    }

    private static Store filled(StorageBackend backend) {
        Store store = Store.open(backend);
        StoreTxn puts = store.begin();
        for (int i = 0; i < REVISIONS; i++) {
            puts.put("key".getBytes(UTF_8), new byte[0], 0, 0, 0);
            puts.endRequest();
        }
        store.commit(puts, 1);
        return store;
    }

    /** Each reading of this host's clock takes 1 ms. */
    private Host hostWhoseWorkTakesTime() {
        Clock clock = new Clock() {
            private long spent;

            @Override
            public long nanoTime() {
                spent += 1_000_000;
                return host.clock().nanoTime() + spent;
            }

            @Override
            public long wallMillis() {
                return host.clock().wallMillis();
            }
        };
        Class<?>[] types = {Host.class};
        return (Host) Proxy.newProxyInstance(
                types[0].getClassLoader(),
                types,
                (_, method, args) -> method.getName().equals("clock") ? clock : method.invoke(host, args));
    }
}
