package dev.quoin.tests.compat.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code import} and {@code export} refuse to leave data behind, and name the flag that resolves it. */
class ConversionLossIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @ParameterizedTest(name = "in a snapshot: {0}")
    @ValueSource(booleans = {false, true})
    void refusesV2KeysUnlessTheirLossIsAccepted(boolean inSnapshot) throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        assumeTrue(Peer.require().version().equals("3.5"), "only etcd 3.5 serves the v2 API");
        NodeSpec spec = NodeSpec.of(Peer.require().server(), directory.resolve("etcd"))
                .flag("--enable-v2", "true")
                .flag("--snapshot-count", inSnapshot ? "5" : "10000");
        try (Node etcd = spec.start();
                HttpClient http = HttpClient.newHttpClient()) {
            send(http, etcd, "PUT", "/v2/keys/network/config?value=x", "");
            if (inSnapshot) {
                for (int i = 0; i < 10; i++) {
                    send(http, etcd, "POST", "/v3/kv/put", "{\"key\":\"YQ==\"}");
                }
                etcd.log().awaitLine(line -> line.contains("saved snapshot"), TIMEOUT, "a snapshot");
            } else {
                String endpoint = "--endpoints=" + etcd.ports().clientEndpoint();
                assertRefused(
                        run("quoinctl", endpoint, "--command-timeout=1m", "migrate-cluster", "--check"),
                        "--discard-v2-keys");
                assertThat(run(
                                        "quoinctl",
                                        endpoint,
                                        "--command-timeout=1m",
                                        "migrate-cluster",
                                        "--check",
                                        "--discard-v2-keys")
                                .expectSuccess()
                                .text())
                        .containsPattern("quoinutl import .* --discard-v2-keys");
            }
            etcd.terminate();
        }
        String from = "--from-etcd=" + spec.dataDir();
        Path to = directory.resolve("quoin");
        assertRefused(run("quoinutl", "import", from, "--data-dir=" + to), "\"/network", "--discard-v2-keys");
        assertThat(to).doesNotExist();
        run("quoinutl", "import", from, "--data-dir=" + to, "--discard-v2-keys").expectSuccess();
    }

    @Test
    void namesTheFlagForASeparateWalDirectory() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Path etcdWal = directory.resolve("etcd-wal");
        NodeSpec spec =
                NodeSpec.of(Peer.require().server(), directory.resolve("etcd")).flag("--wal-dir", etcdWal.toString());
        try (Node etcd = spec.start()) {
            etcd.terminate();
        }
        String from = "--from-etcd=" + spec.dataDir();
        String data = "--data-dir=" + directory.resolve("quoin");
        String wal = "--wal-dir=" + directory.resolve("quoin-wal");
        assertRefused(run("quoinutl", "import", from, data), "--from-wal-dir");
        run("quoinutl", "import", from, data, wal, "--from-wal-dir=" + etcdWal).expectSuccess();

        String to = "--to-etcd=" + directory.resolve("exported");
        assertRefused(run("quoinutl", "export", data, to), "--wal-dir");
        run("quoinutl", "export", data, wal, to).expectSuccess();
    }

    private static void send(HttpClient http, Node etcd, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(etcd.ports().clientUrl() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    }

    private static void assertRefused(CommandResult result, String... texts) {
        assertThat(result.errors()).as("%s", result).contains(texts);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    private static CommandResult run(String tool, String... arguments) {
        Path program = ServerProgram.underTest().executable().resolveSibling(tool);
        List<String> words = Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList();
        return new Command(words).run("", TIMEOUT);
    }
}
