package dev.quoin.tests.robustness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.ServerProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that etcd and Quoin each refuse the other's data directory and leave its files unchanged. */
class ForeignDirectoryIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    private final ServerProgram quoin = ServerProgram.underTest();

    @TempDir
    Path directory;

    @BeforeEach
    void requireQuoinAndEtcd() {
        assumeTrue(quoin.isQuoin(), "needs a Quoin under test");
        assumeTrue(Peer.find().isPresent(), Peer.missing());
    }

    @Test
    void etcdRejectsQuoinDataDirectory() {
        etcdEndsOn(directory.resolve("data"), directory.resolve("data/member/wal"), Set.of());
    }

    @Test
    void etcdRejectsQuoinWalDirectory() {
        etcdEndsOn(directory.resolve("data"), directory.resolve("log"), Set.of("--wal-dir"));
    }

    @ParameterizedTest
    @CsvSource({"restore, data/member/wal", "restore, log", "import, data/member/wal", "import, log"})
    void etcdRejectsMemberThatHasNeverStarted(String tool, String logPath) {
        Path source = directory.resolve("source");
        Path data = directory.resolve("data");
        Path log = directory.resolve(logPath);
        NodeSpec etcd = NodeSpec.of(Peer.require().server(), source);
        putAndStop(etcd);
        List<String> words = new ArrayList<>(
                List.of(quoin.executable().resolveSibling("quoinutl").toString()));
        words.addAll(
                tool.equals("import")
                        ? List.of("import", "--from-etcd=" + source)
                        : List.of("snapshot", "restore", source + "/member/snap/db", "--skip-hash-check"));
        words.add("--data-dir=" + data);
        Set<String> walDir = log.startsWith(data) ? Set.of() : Set.of("--wal-dir");
        walDir.forEach(flag -> words.add(flag + "=" + log));
        new Command(words).run("", TIMEOUT).expectSuccess();

        etcdEndsOn(NodeSpec.on(etcd.ports(), quoin, data), log, walDir);
    }

    @Test
    void etcdRejectsMemberThatWasMovedToAnotherBackend() {
        NodeSpec source = NodeSpec.of(quoin, directory.resolve("source"));
        putAndStop(source);
        Path data = directory.resolve("data");
        String tool = quoin.executable().resolveSibling("quoinutl").toString();
        new Command(List.of(tool, "migrate", "--from-dir=" + source.dataDir(), "--to-dir=" + data, "--to-backend=lmdb"))
                .run("", TIMEOUT)
                .expectSuccess();

        etcdEndsOn(
                NodeSpec.on(source.ports(), quoin, data).flag("--backend", "lmdb"),
                data.resolve("member/wal"),
                Set.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"cp -a $0 $1", "cp -rL $0 $1", "mkdir $1 && tar -C $0 -c . | tar -C $1 -x"})
    void etcdRejectsACopyOfTheDirectory(String copy) {
        NodeSpec source = NodeSpec.of(quoin, directory.resolve("source"));
        putAndStop(source);
        Path data = directory.resolve("data");
        new Command(List.of("sh", "-c", copy, source.dataDir().toString(), data.toString()))
                .run("", TIMEOUT)
                .expectSuccess();

        etcdEndsOn(NodeSpec.on(source.ports(), quoin, data), data.resolve("member/wal"), Set.of());
    }

    private void etcdEndsOn(Path data, Path log, Set<String> walDir) {
        NodeSpec ours = NodeSpec.of(quoin, data);
        walDir.forEach(flag -> ours.flag(flag, log.toString()));
        putAndStop(ours);
        etcdEndsOn(ours, log, walDir);
    }

    private void etcdEndsOn(NodeSpec ours, Path log, Set<String> walDir) {
        Path data = ours.dataDir();
        walDir.forEach(flag -> ours.flag(flag, log.toString()));
        for (Peer peer :
                new LinkedHashSet<>(List.of(Peer.require(), Peer.findNewest().orElseThrow()))) {
            for (Path etcdLog : List.of(log, directory.resolve("empty-log"))) {
                Map<Path, Long> before = files(directory);
                NodeSpec theirs = NodeSpec.on(ours.ports(), peer.server(), data);
                if (!etcdLog.startsWith(data)) {
                    theirs.flag("--wal-dir", etcdLog.toString());
                }
                CommandResult result = theirs.command().run("", TIMEOUT);
                assertThat(result.exitCode()).isNotZero();
                assertThat(result.errors()).contains("member/snap/db: is a directory");
                assertThat(files(directory)).isEqualTo(before);
            }
        }
        // OpenShift's start check takes this directory as the sign that a member has data.
        assertThat(data.resolve("member/snap")).isDirectory();
        try (Node node = ours.start();
                ApiClient client = node.client()) {
            RangeResponse response = client.call(
                    EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(KEY).build(), RangeResponse.class);
            assertThat(response.getCount()).isEqualTo(1);
        }
    }

    @Test
    void quoinRejectsEtcdDirectories() {
        Path data = directory.resolve("etcd");
        Path log = directory.resolve("log");
        putAndStop(NodeSpec.of(Peer.require().server(), data).flag("--wal-dir", log.toString()));
        refused(NodeSpec.of(quoin, data), "data directory " + data + " belongs to etcd (it has member/snap)");
        refused(
                NodeSpec.of(quoin, directory.resolve("new")).flag("--wal-dir", log.toString()),
                "--wal-dir " + log + " belongs to etcd (it has ");
    }

    private void refused(NodeSpec spec, String message) {
        Map<Path, Long> before = files(directory.resolve("etcd"));
        before.putAll(files(directory.resolve("log")));
        CommandResult result = spec.command().run("", TIMEOUT);
        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.errors().lines().filter(line -> !line.startsWith("{")))
                .singleElement()
                .satisfies(line -> assertThat(line).contains(message, "quoinutl import --from-etcd"));
        assertThat(files(directory)).containsAllEntriesOf(before);
    }

    private static void putAndStop(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            client.call(
                    EtcdMethods.KV_PUT,
                    PutRequest.newBuilder().setKey(KEY).setValue(KEY).build(),
                    Message.class);
            node.terminate();
        }
    }

    /** Maps each path under a directory to a checksum of its content, or to 0 for directories. */
    private static Map<Path, Long> files(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.collect(Collectors.toMap(path -> path, ForeignDirectoryIT::content, (a, b) -> a, TreeMap::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long content(Path path) {
        try {
            java.util.zip.CRC32C sum = new java.util.zip.CRC32C();
            if (Files.isRegularFile(path)) {
                sum.update(Files.readAllBytes(path));
            }
            return sum.getValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
