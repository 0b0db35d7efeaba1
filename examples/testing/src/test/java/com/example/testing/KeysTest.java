package com.example.testing;

import static com.example.testing.SharedCluster.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.junit.EtcdClusterExtension;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch.Watcher;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests reads, writes and watches. */
class KeysTest {
    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = SharedCluster.extension();

    private Client client;
    private KV keys;

    @BeforeEach
    void connect() {
        client = SharedCluster.client(CLUSTER);
        keys = client.getKVClient();
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    @Test
    void transactionSellsLastItemOnlyOnce() throws Exception {
        keys.put(bytes("stock"), bytes("1")).get();
        assertThat(sellTheLast()).isTrue();
        assertThat(sellTheLast()).isFalse();
    }

    private boolean sellTheLast() throws Exception {
        ByteSequence stock = bytes("stock");
        return keys.txn()
                .If(new Cmp(stock, Cmp.Op.EQUAL, CmpTarget.value(bytes("1"))))
                .Then(Op.put(stock, bytes("0"), PutOption.DEFAULT))
                .commit()
                .get()
                .isSucceeded();
    }

    @Test
    void prefixQueryReturnsKeysInOrder() throws Exception {
        for (String key : new String[] {"shelf/b", "shelf/a", "shelves"}) {
            keys.put(bytes(key), bytes("")).get();
        }
        GetOption all = GetOption.builder().isPrefix(true).build();
        assertThat(keys.get(bytes("shelf/"), all).get().getKvs())
                .extracting(found -> found.getKey().toString(UTF_8))
                .containsExactly("shelf/a", "shelf/b");
    }

    @Test
    void revokingLeaseDeletesKey() throws Exception {
        long lease = client.getLeaseClient().grant(60).get().getID();
        keys.put(
                        bytes("session"),
                        bytes("open"),
                        PutOption.builder().withLeaseId(lease).build())
                .get();
        client.getLeaseClient().revoke(lease).get();
        assertThat(keys.get(bytes("session")).get().getKvs()).isEmpty();
    }

    /** The watch starts at a fixed revision, so the result does not depend on when it is established. */
    @Test
    void watchReceivesEveryChange() throws Exception {
        ByteSequence price = bytes("price");
        long first = keys.put(price, bytes("1")).get().getHeader().getRevision();
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        WatchOption fromFirst = WatchOption.builder().withRevision(first).build();
        try (Watcher watcher = client.getWatchClient()
                .watch(
                        price,
                        fromFirst,
                        response -> response.getEvents()
                                .forEach(event ->
                                        seen.add(event.getKeyValue().getValue().toString(UTF_8))))) {
            keys.put(price, bytes("2")).get();
            assertThat(seen.take()).isEqualTo("1");
            assertThat(seen.take()).isEqualTo("2");
        }
    }
}
