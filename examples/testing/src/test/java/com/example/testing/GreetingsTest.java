package com.example.testing;

import static com.example.testing.SharedCluster.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.embedded.QuoinCluster;
import dev.quoin.embedded.QuoinServer;
import dev.quoin.junit.EtcdClusterExtension;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a key survives member failures. The extension removes all faults before each test. */
class GreetingsTest {
    private static final ByteSequence KEY = bytes("greeting");

    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = SharedCluster.extension();

    @Test
    void survivesTheLossOfTheLeader() throws Exception {
        try (Client client = SharedCluster.client(CLUSTER)) {
            client.getKVClient().put(KEY, bytes("hello")).get();
            CLUSTER.cluster().killLeader();
            assertThat(read(client)).isEqualTo("hello");
        }
    }

    @Test
    void survivesClusterRestart() throws Exception {
        try (Client client = SharedCluster.client(CLUSTER)) {
            client.getKVClient().put(KEY, bytes("again")).get();
            CLUSTER.restart();
            assertThat(read(client)).isEqualTo("again");
        }
    }

    @Test
    void acceptsWritesWhileOldLeaderIsIsolated() throws Exception {
        QuoinCluster cluster = CLUSTER.cluster();
        QuoinServer cutOff = cluster.leader();
        cluster.isolate(cutOff);
        QuoinServer next = cluster.leaderBeside(cutOff);
        try (Client client = Client.builder().endpoints(next.clientUrl()).build()) {
            client.getKVClient().put(KEY, bytes("from the majority")).get();
            assertThat(read(client)).isEqualTo("from the majority");
        }
    }

    private static String read(Client client) throws Exception {
        return client.getKVClient()
                .get(KEY)
                .get()
                .getKvs()
                .getFirst()
                .getValue()
                .toString(UTF_8);
    }
}
