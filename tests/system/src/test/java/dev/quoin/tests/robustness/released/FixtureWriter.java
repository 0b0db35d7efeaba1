package dev.quoin.tests.robustness.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Metrics;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Creates a release's test fixtures.
 *
 * <ul>
 *   <li>A plain data directory and an encrypted data directory for each backend.
 *   <li>The data of one member of a three-member cluster, with the log floors of its peers.
 *   <li>A plain backup and an encrypted backup.
 *   <li>The archive of a continuous backup.
 *   <li>A recording.
 * </ul>
 */
final class FixtureWriter {
    static final String KEYS = "keys";
    static final String ENCRYPTED = "-encrypted";
    /** The name of the archived member of the three-member cluster. */
    static final String MEMBER = "m0";
    /** The name of the continuous backup's archive. */
    static final String ARCHIVE = "archive";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Path distribution;
    private final Path work;
    private final Path archives;

    /** @param archives the directory in which to store the fixtures */
    FixtureWriter(Path distribution, Path work, Path archives) {
        this.distribution = distribution;
        this.work = work;
        this.archives = archives;
    }

    void writeAll() throws IOException {
        Files.createDirectories(archives);
        Files.writeString(work.resolve(KEYS), "first " + "QUJD".repeat(10) + "QUI=\n");
        Files.copy(work.resolve(KEYS), archives.resolve(KEYS));
        for (String backend : List.of("rocksdb", "lmdb", "mapdb")) {
            alone(backend, false);
            alone(backend, true);
        }
        oneOfThree();
        continuousBackup();
        recording();
    }

    private void alone(String backend, boolean encrypted) throws IOException {
        String name = backend + (encrypted ? ENCRYPTED : "");
        NodeSpec spec = spec(Ports.free(), name).flag("--backend", backend);
        if (encrypted) {
            spec.flag("--encryption-key-file", work.resolve(KEYS).toString());
        }
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            Content.write(client);
            if (backend.equals("rocksdb")) {
                backup(node, encrypted);
            }
            note(name, client);
            node.terminate();
        }
        pack(name);
    }

    private void backup(Node node, boolean encrypted) {
        List<String> words = new ArrayList<>(List.of(
                tool("quoinctl"),
                "--endpoints=" + node.ports().clientEndpoint(),
                "--user=root:root",
                "snapshot",
                "save",
                archives.resolve(encrypted ? "backup-encrypted.db" : "backup.db")
                        .toString()));
        if (encrypted) {
            words.add("--encrypt-with=" + work.resolve(KEYS));
        }
        new Command(words).run("", TIMEOUT).expectSuccess();
    }

    private void oneOfThree() throws IOException {
        List<Ports> ports = IntStream.range(0, 3).mapToObj(i -> Ports.free()).toList();
        String cluster = IntStream.range(0, 3)
                .mapToObj(i -> "m" + i + "=" + ports.get(i).peerUrl())
                .collect(Collectors.joining(","));
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            nodes.add(spec(ports.get(i), "m" + i)
                    .flag("--name", "m" + i)
                    .flag("--initial-cluster", cluster)
                    .launch());
        }
        nodes.forEach(Node::awaitReady);
        try (ApiClient client = nodes.getFirst().client()) {
            Content.write(client);
            note(MEMBER, client);
        }
        Poll.untilSuccess("the saved floors of both peers", TIMEOUT, () -> {
            List<String> metrics = Metrics.of(ports.getFirst().client()).lines();
            return assertThat(metrics)
                    .filteredOn(line -> line.matches("quoin_peer_durable_index\\{.*} [1-9].*"))
                    .hasSize(2);
        });
        nodes.forEach(Node::terminate);
        pack(MEMBER);
    }

    private void continuousBackup() throws IOException {
        String url = "file://" + work.resolve(ARCHIVE);
        Command dryRun =
                new Command(List.of(tool("quoinutl"), "backup", "restore", "--dry-run", "--backup-url=" + url));
        try (Node node =
                        spec(Ports.free(), "archived").flag("--backup-url", url).start();
                ApiClient client = node.client()) {
            // The base is empty, so that a restore has to replay every kind of command.
            Poll.untilSuccess("the first base", TIMEOUT, () -> {
                CommandResult result = dryRun.run("", TIMEOUT);
                if (result.exitCode() != 0) {
                    throw new IOException(result.errors());
                }
                return result;
            });
            Content.write(client);
            note(ARCHIVE, client);
            // The only member uploads its last writes when it stops.
            node.terminate();
        }
        pack(ARCHIVE, ".tgz");
    }

    private void recording() throws IOException {
        try (Node node = spec(Ports.free(), "recorded").start();
                ApiClient client = node.client();
                BackgroundCommand recorder = new Command(List.of(
                                tool("quoinctl"), "--endpoints=" + node.ports().clientEndpoint(), "record"))
                        .background()) {
            recorder.output().awaitLine(line -> line.contains("\"begin\""), TIMEOUT, "the recording's first line");
            Content.writeKeys(client);
            Files.write(archives.resolve("recording.jsonl"), recorder.end());
        }
    }

    private NodeSpec spec(Ports ports, String name) {
        return NodeSpec.on(ports, ServerProgram.quoin(distribution), work.resolve(name));
    }

    private String tool(String name) {
        return distribution.resolve("bin").resolve(name).toString();
    }

    /** Records the hash that later versions must reproduce. */
    private void note(String name, ApiClient client) throws IOException {
        Files.writeString(archives.resolve(name + ".hash"), Content.hash(client) + "\n");
    }

    private void pack(String name) {
        pack(name, ".tar.gz");
    }

    private void pack(String name, String ending) {
        new Command(List.of(
                        "tar",
                        "-C",
                        work.toString(),
                        "-czf",
                        archives.resolve(name + ending).toString(),
                        name))
                .run("", TIMEOUT)
                .expectSuccess();
    }
}
