package dev.quoin.tests.robustness.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that trouble with one member's directories or volume leaves the other members writable. */
@Tag("gate")
class LocalTroubleIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path directory;

    private final Ledger ledger = new Ledger(16 << 10);

    @Test
    void memberWithMissingDirectoryExits() throws IOException {
        List<NodeSpec> specs = cluster(directory.resolve("troubled"));
        try (Node troubled = specs.get(0).launch();
                Node second = specs.get(1).launch();
                Node third = specs.get(2).launch()) {
            List.of(troubled, second, third).forEach(Node::awaitReady);
            Path member = troubled.spec().dataDir().resolve("member");

            Files.move(member, directory.resolve("moved"));

            troubled.log()
                    .awaitLine(
                            line -> line.contains("exiting") && line.contains(member.toString()), TIMEOUT, "the cause");
            troubled.awaitEnd();
            assertThat(troubled.log().soFar()).noneMatch(line -> line.contains("NOSPACE"));
            awaitWritable(second);
        }
    }

    @Test
    void memberWithFullVolumeStepsAsideAndReturns() {
        Optional<SmallDisk> mounted = SmallDisk.mount(directory.resolve("disk"), 100);
        Assumptions.assumeTrue(mounted.isPresent(), SmallDisk.NOT_ALLOWED);
        List<NodeSpec> specs = cluster(mounted.get().directory().resolve("data"));
        try (SmallDisk disk = mounted.get();
                Node troubled = specs.get(0).launch();
                Node second = specs.get(1).flag("--leader-priority", "50").launch();
                Node third = specs.get(2).flag("--leader-priority", "50").launch()) {
            List.of(troubled, second, third).forEach(Node::awaitReady);
            awaitMetric(troubled, "etcd_server_is_leader", 1);

            disk.takeAll();

            awaitMetric(troubled, "quoin_volume_full", 1);
            awaitMetric(troubled, "etcd_server_is_leader", 0);
            awaitReadiness(troubled, "a volume of this member is nearly full");
            awaitWritable(second);
            try (ApiClient client = second.client()) {
                assertThat(ledger.put(client, 1000)).isNull();
            }

            disk.free();

            awaitReadiness(troubled, "linearizable_read ok");
            try (ApiClient client = troubled.client()) {
                ledger.check(client);
            }
        }
    }

    private void awaitWritable(Node node) {
        try (ApiClient client = node.client()) {
            Poll.untilSuccess(
                    "a put",
                    TIMEOUT,
                    () -> assertThat(Optional.ofNullable(ledger.put(client, 1))).isEmpty());
        }
    }

    private static void awaitMetric(Node node, String name, long value) {
        Poll.untilSuccess(
                name,
                TIMEOUT,
                () -> assertThat(Metrics.of(node.ports().client()).sum(name)).isEqualTo(value));
    }

    private static void awaitReadiness(Node node, String text) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(node.ports().clientUrl() + "/readyz?verbose"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(TIMEOUT)
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            Poll.untilSuccess(
                    text,
                    TIMEOUT,
                    () -> assertThat(http.send(request, BodyHandlers.ofString()).body())
                            .contains(text));
        }
    }

    private List<NodeSpec> cluster(Path firstDataDir) {
        ProcessCluster cluster = ProcessCluster.of(directory, 3);
        cluster.reconfigure("m0", ServerProgram.underTest(), firstDataDir);
        return cluster.specs();
    }
}
