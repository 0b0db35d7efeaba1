package dev.quoin.tests.compat.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.BackgroundCommand;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records a member under load with {@code quoinctl record} ({@link EtcdMethods#RECORDER_RECORD}), and replays the
 * recording into etcd and into another Quoin member. All three must end with the same state, including history and
 * leases.
 */
class ReplayIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    @BeforeEach
    void onlyQuoinRecords() {
        assumeTrue(ServerProgram.underTest().isQuoin(), "only Quoin can be recorded");
    }

    @Test
    void replayReproducesStateRecordedUnderLoad() throws Exception {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        try (Node source = start(ServerProgram.underTest(), "source");
                Node quoin = start(ServerProgram.underTest(), "quoin");
                Node etcd = start(Peer.require().server(), "etcd")) {
            Path recording = record(source, List.of());
            for (Node target : List.of(quoin, etcd)) {
                CommandResult replayed = quoinctl(target, "replay", "--speed=0", recording.toString())
                        .run("", TIMEOUT);
                assertThat(replayed.expectSuccess().text()).contains("; 0 differences;", "hash " + hash(source));
                assertThat(hash(target)).isEqualTo(hash(source));
            }
            CommandResult again =
                    quoinctl(etcd, "replay", "--speed=0", recording.toString()).run("", TIMEOUT);
            assertThat(again.expectSuccess().text()).startsWith("hash ").contains("\n0 requests in ");
        }
    }

    @Test
    void aRecordingWithoutValuesHasTheSameRevisionsAndOutcomes() throws Exception {
        try (Node source = start(ServerProgram.underTest(), "source");
                Node target = start(ServerProgram.underTest(), "target")) {
            Path recording = record(source, List.of("--without-values"));
            assertThat(Files.readString(recording)).contains("\"value_size\":").doesNotContain(MixedLoad.VALUE);
            CommandResult replayed = quoinctl(target, "replay", "--speed=0", recording.toString())
                    .run("", TIMEOUT);
            assertThat(replayed.expectSuccess().text()).contains("; 0 differences;");
            CommandResult mixed = quoinctl(target, "replay", "--speed=0", "--in-flight=16", recording.toString())
                    .run("", TIMEOUT);
            assertThat(mixed.expectSuccess().text()).startsWith("0 requests in ");
        }
    }

    @Test
    void failsIfARestoreHasRaisedTheRevisionBeyondTheRecording() throws Exception {
        String snapshot = folder.resolve("snapshot.db").toString();
        Path recording;
        try (Node source = start(ServerProgram.underTest(), "source")) {
            quoinctl(source, "snapshot", "save", snapshot).run("", TIMEOUT).expectSuccess();
            recording = record(source, List.of("--without-values"));
        }
        NodeSpec restored = NodeSpec.of(ServerProgram.underTest(), folder.resolve("restored"));
        String tool = restored.program().executable().resolveSibling("quoinutl").toString();
        List<String> words = new ArrayList<>(List.of(tool, "snapshot", "restore", snapshot));
        words.addAll(restored.restoreFlags());
        new Command(words).run("", TIMEOUT).expectSuccess();
        try (Node target = restored.start()) {
            assertThat(quoinctl(target, "replay", recording.toString())
                            .run("", TIMEOUT)
                            .toString())
                    .startsWith("exit code 1")
                    .contains("--bump-revision=0");
        }
    }

    private Path record(Node source, List<String> flags) throws Exception {
        List<String> words = new ArrayList<>(List.of("record"));
        words.addAll(flags);
        try (BackgroundCommand recorder =
                quoinctl(source, words.toArray(String[]::new)).background()) {
            recorder.output().awaitLine(line -> line.startsWith("{\"begin\""), TIMEOUT, "the begin of the recording");
            MixedLoad.on(source);
            recorder.output().awaitLine(line -> line.contains(MixedLoad.LAST_KEY), TIMEOUT, "the last request");
            return Files.write(folder.resolve("recording"), recorder.end());
        }
    }

    private Node start(ServerProgram program, String name) {
        return NodeSpec.of(program, folder.resolve(name)).start();
    }

    private static Command quoinctl(Node node, String... words) {
        List<String> all = new ArrayList<>(List.of(
                ServerProgram.underTest()
                        .executable()
                        .resolveSibling("quoinctl")
                        .toString(),
                "--command-timeout=30s",
                "--endpoints=" + node.ports().clientEndpoint()));
        all.addAll(List.of(words));
        return new Command(all);
    }

    private static long hash(Node node) {
        try (ApiClient client = node.client()) {
            HashKVResponse hash = client.call(
                    EtcdMethods.MAINTENANCE_HASH_KV, HashKVRequest.getDefaultInstance(), HashKVResponse.class);
            return Integer.toUnsignedLong(hash.getHash());
        }
    }
}
