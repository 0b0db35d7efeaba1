package com.example.testing;

import static com.example.testing.SharedCluster.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.junit.EtcdClusterExtension;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.Watch.Watcher;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.options.WatchOption;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests coordination between clients with locks, elections and watches. */
class CoordinationTest {
    @RegisterExtension
    static final EtcdClusterExtension CLUSTER = SharedCluster.extension();

    private Client client;

    @BeforeEach
    void connect() {
        client = SharedCluster.client(CLUSTER);
    }

    @AfterEach
    void disconnect() {
        client.close();
    }

    private long lease() throws Exception {
        return client.getLeaseClient().grant(60).get().getID();
    }

    @Test
    void nextWaiterAcquiresLockAfterUnlock() throws Exception {
        Lock locks = client.getLockClient();
        ByteSequence first = locks.lock(bytes("door"), lease()).get().getKey();
        CompletableFuture<LockResponse> second = locks.lock(bytes("door"), lease());
        assertThat(second).isNotDone();
        locks.unlock(first).get();
        assertThat(second.get().getKey()).isNotEqualTo(first);
    }

    @Test
    void electionHasOneLeaderAtATime() throws Exception {
        Election elections = client.getElectionClient();
        CampaignResponse first =
                elections.campaign(bytes("chair"), lease(), bytes("alice")).get();
        CompletableFuture<CampaignResponse> second = elections.campaign(bytes("chair"), lease(), bytes("bob"));
        assertThat(winner(elections)).isEqualTo("alice");
        elections.resign(first.getLeader()).get();
        second.get();
        assertThat(winner(elections)).isEqualTo("bob");
    }

    private static String winner(Election elections) throws Exception {
        return elections.leader(bytes("chair")).get().getKv().getValue().toString(UTF_8);
    }

    @Test
    void watchSurvivesLeaderLoss() throws Exception {
        ByteSequence bell = bytes("bell");
        CompletableFuture<String> heard = new CompletableFuture<>();
        long now = client.getKVClient().get(bell).get().getHeader().getRevision();
        WatchOption next = WatchOption.builder().withRevision(now + 1).build();
        try (Watcher watcher = client.getWatchClient()
                .watch(
                        bell,
                        next,
                        response -> response.getEvents()
                                .forEach(event -> heard.complete(
                                        event.getKeyValue().getValue().toString(UTF_8))))) {
            CLUSTER.cluster().killLeader();
            client.getKVClient().put(bell, bytes("ding")).get();
            assertThat(heard.get()).isEqualTo("ding");
        }
    }
}
