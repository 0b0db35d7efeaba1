package dev.quoin.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.storage.StorageBackendContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.core.read.Readers;
import dev.quoin.core.store.HashCache;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreTxn;
import dev.quoin.core.store.Tables;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.storage.memory.MemoryBackendProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests the hashes that an etcd member gets. Hashing must stop at a timeout or a shutdown, because an etcd leader
 * retries a hash request even if the previous request is still running.
 */
class RevisionHashPageTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final SimHost host = SimHost.alone(1);
    private final List<Page> replies = new ArrayList<>();

    private final Readers readers = new Readers(host, 1);

    private final MemoryBackendProvider provider = new MemoryBackendProvider();
    private final Store store = Store.open(provider.open(
            provider.configSpec().read(Map.of()), new StorageBackendContext(Path.of("data"), Tables.ALL)));

    private RevisionHashPage page() {
        return new RevisionHashPage(store, readers, new HashCache(), 1, host.clock(), TIMEOUT);
    }

    @Test
    void shutdownDoesNotWaitForHash() {
        query(page());
        readers.close();
        assertThat(replies).extracting(Page::status).containsExactly(500);
    }

    @Test
    void skipsHashForTimedOutRequest() {
        RevisionHashPage page = page();
        host.pause();
        query(page);
        host.simulation().runFor(TIMEOUT.plusSeconds(1));
        query(page);
        host.resume();
        host.simulation().runUntilIdle();
        assertThat(replies).extracting(Page::status).containsExactly(500, 200);
    }

    @Test
    void withholdsHashOfCompactedStoreWithoutKeys() {
        byte[] key = {'k'};
        applyAndQuery(txn -> txn.put(key, key, 0, 1, 0));
        applyAndQuery(txn -> txn.compact(2));
        applyAndQuery(txn -> txn.delete(KeyRange.ofPrefix(key), _ -> {}));
        applyAndQuery(txn -> txn.compact(3));
        applyAndQuery(txn -> txn.put(key, key, 0, 1, 0));

        assertThat(replies).extracting(Page::status).containsExactly(200, 200, 400, 400, 200);
    }

    private void applyAndQuery(Consumer<StoreTxn> request) {
        StoreTxn txn = store.begin();
        request.accept(txn);
        txn.endRequest();
        store.commit(txn, store.backend().appliedIndex() + 1);
        query(page());
        host.simulation().runUntilIdle();
    }

    private void query(RevisionHashPage page) {
        PageRequest.Client client = new PageRequest.Client("", task -> {});
        page.serve(
                new PageRequest(
                        "GET",
                        "/members/hashkv",
                        Map.of(),
                        header -> null,
                        Runnable::run,
                        "{}".getBytes(UTF_8),
                        client),
                replies::add);
    }
}
