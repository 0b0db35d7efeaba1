package dev.quoin.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.log.MemoryLogProvider;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests complete nodes on an external shared log. The timeout only guards against hangs. */
@Timeout(300)
class SharedLogClusterTest {
    private final JsonTestClient client = new JsonTestClient();

    private static QuoinCluster.Builder onLog(String name) {
        return QuoinCluster.builder()
                .plugin(new MemoryLogProvider())
                .flags("--consensus=shared-log", "--log=memory-log", "--memory-log-name=" + name);
    }

    @Test
    void writesThroughAnyMemberAreVisibleOnAll() throws Exception {
        try (QuoinCluster cluster = onLog("three").start()) {
            int round = 0;
            for (URI writer : cluster.endpoints()) {
                String value = "v" + ++round;
                assertThat(client.put(writer, "k", value)).isEqualTo(200);
                for (URI reader : cluster.endpoints()) {
                    assertThat(client.get(reader, "k")).isEqualTo(value);
                }
            }
            cluster.restart();
            assertThat(client.get(cluster.endpoints().getFirst(), "k")).isEqualTo("v3");
        }
    }

    /**
     * With a shared log, the members need no election or quorum, so a single remaining member can keep serving
     * requests.
     */
    @Test
    void oneOfThreeMembersStaysAvailable() throws Exception {
        try (QuoinCluster cluster = onLog("one-left").start()) {
            client.put(cluster.member(0).clientUrl(), "k", "1");
            QuoinServer last = cluster.leaderBeside();
            for (QuoinServer member : cluster.members()) {
                if (member != last) {
                    member.kill();
                }
            }
            assertThat(client.put(last.clientUrl(), "k", "2")).isEqualTo(200);
            String another = "{\"peerURLs\":[\"http://127.0.0.1:1\"]}";
            assertThat(client.post(last.clientUrl(), "/v3/cluster/member/add", another)
                            .statusCode())
                    .as("a shared log needs no quorum")
                    .isEqualTo(200);
            cluster.start();
            for (URI endpoint : cluster.endpoints()) {
                assertThat(client.get(endpoint, "k")).isEqualTo("2");
            }
        }
    }

    @Test
    void recoversFromFileLogAfterAllMembersAreKilled(@TempDir Path folder) throws Exception {
        QuoinCluster.Builder onFiles = QuoinCluster.builder()
                .flags("--consensus=shared-log", "--log=folder", "--folder-path=" + folder.resolve("log"));
        try (QuoinCluster cluster = onFiles.start()) {
            for (int i = 0; i < 50; i++) {
                assertThat(client.put(cluster.member(i % 3).clientUrl(), "k" + i, "v"))
                        .isEqualTo(200);
            }
            cluster.members().forEach(QuoinServer::kill);
            cluster.start();
            for (int i = 0; i < 50; i++) {
                assertThat(client.get(cluster.member((i + 1) % 3).clientUrl(), "k" + i))
                        .isEqualTo("v");
            }
        }
    }
}
