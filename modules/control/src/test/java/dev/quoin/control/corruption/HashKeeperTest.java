package dev.quoin.control.corruption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.control.corruption.HashReply.State;
import dev.quoin.core.store.HashCache;
import dev.quoin.core.store.KeyHash;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests hash computation, including that a hash of a replaced state is discarded. */
class HashKeeperTest {
    private static final int KEYS = 1000;
    private static final byte[] VALUE = "value".getBytes(UTF_8);

    private final SimHost host = SimHost.alone(1);
    private Runnable whileReading = () -> {};
    private int rowsRead;
    private long index;
    private final Store store = Store.open(observed());
    private final HashCache cache = new HashCache();
    private final HashKeeper hashes = new HashKeeper(host, store, cache::keep);

    @Test
    void returnsHashAfterComputation() {
        HashPoint point = fill();
        assertThat(hashes.query(point).state()).isEqualTo(State.PENDING);
        host.simulation().runUntilIdle();
        assertThat(hashes.query(point).state()).isEqualTo(State.KNOWN);
        assertThat(rowsRead).isGreaterThanOrEqualTo(KEYS);
    }

    @Test
    void abortsAndDiscardsHashOfReplacedState() {
        HashPoint point = fill();
        whileReading = hashes::storeReplaced;
        hashes.query(point);
        host.simulation().runUntilIdle();
        assertThat(rowsRead).isBetween(1, KEYS / 2);
        assertThat(hashes.query(point).state()).isEqualTo(State.PENDING);
        whileReading = () -> {};
        host.simulation().runUntilIdle();
        assertThat(hashes.query(point).state()).isEqualTo(State.KNOWN);
    }

    /** As in etcd, the hash covers the state before the compaction and stays available afterwards. */
    @Test
    void hashesStateBeforeCompaction() {
        HashPoint before = fill();
        long at = before.revision() - 5;
        compact(at);
        HashPoint compaction = new HashPoint(at, before.compacted());
        assertThat(hashes.lastCompaction()).isEqualTo(compaction);
        HashReply kept = hashes.query(compaction);
        assertThat(kept.state()).isEqualTo(State.KNOWN);

        HashKeeper other = new HashKeeper(host, store);
        assertThat(other.query(compaction).state()).isEqualTo(State.GONE);
    }

    @Test
    void clientsGetNoCachedHashOfCompactionThatLeavesNoKey() {
        long first = fill().revision();
        compact(first);
        assertThat(clientHash().compacted()).isNegative();
        StoreTxn txn = store.begin();
        txn.delete(KeyRange.ofPrefix("key".getBytes(UTF_8)), key -> {});
        txn.endRequest();
        store.commit(txn, ++index);
        assertThat(clientHash().isAmbiguous()).isTrue();

        compact(store.revision());

        assertThat(hashes.lastCompaction()).isEqualTo(new HashPoint(store.revision(), first));
        assertThat(clientHash().compacted()).isEqualTo(store.revision());
    }

    private KeyHash.Result clientHash() {
        try (StoreView view = store.openView()) {
            return cache.of(view, view.revision(), () -> false);
        }
    }

    private void compact(long revision) {
        hashes.compacting(revision);
        StoreTxn txn = store.begin();
        txn.compact(revision);
        store.commit(txn, ++index);
        host.simulation().runUntilIdle();
    }

    private HashPoint fill() {
        for (int i = 0; i < KEYS; i++) {
            StoreTxn txn = store.begin();
            txn.put(("key" + i).getBytes(UTF_8), VALUE, 0, VALUE.length, 0);
            txn.endRequest();
            store.commit(txn, ++index);
        }
        rowsRead = 0;
        return new HashPoint(store.revision(), store.compacted());
    }

    private StorageBackend observed() {
        MemoryBackendProvider provider = new MemoryBackendProvider();
        StorageBackend backend = provider.open(
                provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL));
        return watched(StorageBackend.class, backend);
    }

    /** Returns a proxy that observes every lookup. */
    private <T> T watched(Class<T> type, T real) {
        Object proxy =
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("get")) {
                        rowsRead++;
                        whileReading.run();
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return method.getName().equals("openView")
                                ? watched(ReadView.class, (ReadView) result)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return type.cast(proxy);
    }
}
