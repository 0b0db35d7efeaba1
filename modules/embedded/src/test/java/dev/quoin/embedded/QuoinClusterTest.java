package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests embedded clusters and fault injection. The timeout only guards against hangs. */
@Timeout(300)
class QuoinClusterTest {
    private final JsonTestClient client = new JsonTestClient();

    @Test
    void mixedBackendsStayConsistentAfterLeaderLossAndRestart() throws Exception {
        try (QuoinCluster cluster =
                QuoinCluster.builder().backend("rocksdb", "lmdb", "mapdb").start()) {
            assertThat(cluster.endpoints()).hasSize(3).doesNotHaveDuplicates();
            assertThat(client.put(cluster.endpoints().getFirst(), "k", "1")).isEqualTo(200);
            for (URI endpoint : cluster.endpoints()) {
                assertThat(client.get(endpoint, "k")).isEqualTo("1");
            }
            QuoinServer killed = cluster.killLeader();
            assertThat(client.put(cluster.leader().clientUrl(), "k", "2")).isEqualTo(200);
            killed.start();
            assertThat(client.get(killed.clientUrl(), "k")).isEqualTo("2");
            cluster.restart();
            assertThat(client.get(killed.clientUrl(), "k")).isEqualTo("2");
        }
    }

    /** Also checks that two clusters in one process do not interfere with each other. */
    @Test
    @Tag("full")
    void isolatedLeaderIsReplacedAndRejoins() throws Exception {
        try (QuoinCluster other = QuoinCluster.builder().members(1).start();
                QuoinCluster cluster = QuoinCluster.builder().start()) {
            QuoinServer cutOff = cluster.leader();
            cluster.isolate(cutOff);
            QuoinServer next = cluster.leaderBeside(cutOff);
            assertThat(client.put(next.clientUrl(), "k", "majority")).isEqualTo(200);
            assertThat(client.put(cutOff.clientUrl(), "k", "minority")).isNotEqualTo(200);
            cluster.heal();
            client.await(cutOff.clientUrl(), "k", "majority");
            assertThat(client.get(other.endpoints().getFirst(), "k")).isEmpty();
        }
    }

    @Test
    void pausedNodeRespondsAfterResume() throws Exception {
        try (QuoinServer server = QuoinServer.builder().start()) {
            client.put(server.clientUrl(), "k", "v");
            server.pause();
            assertThat(server.state().life()).isEqualTo(MemberState.Life.PAUSED);
            CompletableFuture<HttpResponse<String>> answer = client.begin(server.clientUrl(), "k");
            assertThat(answer).failsWithin(Duration.ofMillis(300));
            server.resume();
            assertThat(answer.join().body()).contains(JsonTestClient.base64("v"));
        }
    }

    @Test
    void slowDiskDelaysWrites() throws Exception {
        try (QuoinServer server = QuoinServer.builder().start()) {
            client.put(server.clientUrl(), "k", "v");
            server.slowDisk(Duration.ofMillis(400));
            long begun = System.nanoTime();
            assertThat(client.put(server.clientUrl(), "k", "w")).isEqualTo(200);
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(Duration.ofMillis(400));
        }
    }
}
