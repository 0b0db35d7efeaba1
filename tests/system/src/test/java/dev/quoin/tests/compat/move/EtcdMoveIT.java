package dev.quoin.tests.compat.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.SnapshotRequest;
import dev.quoin.protocol.rpc.SnapshotResponse;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Poll;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import dev.quoin.tests.harness.TinyStructures;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests migration between etcd and Quoin in both directions. Every revision, hash, lease and alarm must be preserved,
 * and the server must accept writes afterwards.
 *
 * <p>{@code -Dquoin.move.backends=rocksdb,lmdb,mapdb} tests every backend. Requires etcdutl in the same directory as
 * etcd.
 */
class EtcdMoveIT {
    private static final List<String> BACKENDS =
            List.of(System.getProperty("quoin.move.backends", "rocksdb").split(","));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int REQUESTS = Integer.getInteger("quoin.move.requests", 300);

    @TempDir
    Path folder;

    private final Ports ports = Ports.free();
    private Peer peer;

    @BeforeEach
    void findPeer() {
        var found = Peer.findNewest();
        assumeTrue(found.isPresent(), Peer.missing());
        peer = found.orElseThrow();
        assumeTrue(Files.isExecutable(peer.bin().resolve("etcdutl")), "no etcdutl beside etcd in " + peer.bin());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void etcdRestoresQuoinSnapshot(String backend) throws Exception {
        assumeTrue(BACKENDS.contains(backend), "not chosen: add " + backend + " to -Dquoin.move.backends=");
        Path file = folder.resolve("snapshot.db");
        List<String> before = snapshot(quoin(folder.resolve("quoin"), backend), file);
        Path restored = folder.resolve("etcd");
        etcdutl("snapshot", "restore", file.toString(), "--data-dir", restored.toString());
        same(goesOn(etcd(restored)), before);
        if (Peer.findOfServedVersion().isEmpty()) {
            System.out.println("  not compared: what the tools say of a snapshot; " + Peer.tooOld());
            return;
        }
        String here =
                quoinutl("snapshot", "status", file.toString(), "-w", "json").text();
        assertThat(here)
                .isEqualTo(etcdutl("snapshot", "status", file.toString(), "-w", "json")
                        .text());
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void quoinRestoresEtcdSnapshot(String backend) throws Exception {
        assumeTrue(BACKENDS.contains(backend), "not chosen: add " + backend + " to -Dquoin.move.backends=");
        Path file = folder.resolve("snapshot.db");
        List<String> before = snapshot(etcd(folder.resolve("etcd")), file);
        Path restored = folder.resolve("quoin");
        quoinutl(
                "snapshot",
                "restore",
                file.toString(),
                "--bump-revision=0",
                "--data-dir",
                restored.toString(),
                "--backend",
                backend);
        same(goesOn(quoin(restored, backend)), before);
        if (Peer.findOfServedVersion().isEmpty()) {
            System.out.println("  not compared: what the tools say of a snapshot; " + Peer.tooOld());
            return;
        }
        for (String form : List.of("simple", "json", "table", "fields")) {
            assertThat(quoinutl("snapshot", "status", file.toString(), "-w", form)
                            .text())
                    .isEqualTo(etcdutl("snapshot", "status", file.toString(), "-w", form)
                            .text());
        }
    }

    @Test
    void statusRefusesEachDamageThatRestoreRefuses() throws Exception {
        Path file = folder.resolve("snapshot.db");
        snapshot(quoin(folder.resolve("quoin"), "rocksdb"), file);
        byte[] intact = Files.readAllBytes(file);
        Path bin = ServerProgram.underTest().executable().getParent();
        List<byte[]> damages = new ArrayList<>();
        // The padding of the first meta page, the middle of the data, and the checksum
        for (int position : new int[] {1000, intact.length / 2, intact.length - 1}) {
            damages.add(intact.clone());
            damages.getLast()[position] ^= 1;
        }
        for (int change : new int[] {-33, -31, -1, 1, 32}) {
            damages.add(Arrays.copyOf(intact, intact.length + change));
        }
        for (byte[] damaged : damages) {
            Files.write(file, damaged);
            for (String tool : List.of("quoinutl", "../compat/bin/etcdutl")) {
                List<String> words = List.of(bin.resolve(tool).toString(), "snapshot", "status", file.toString());
                CommandResult result = new Command(words).run("", TIMEOUT);
                assertThat(result.exitCode())
                        .as("%s, byte %d", tool, Arrays.mismatch(intact, damaged))
                        .isOne();
                assertThat(result.errors()).contains(file.toString());
            }
        }
        Files.write(file, Arrays.copyOf(intact, intact.length - 32));
        assertThat(quoinutl("snapshot", "status", file.toString()).errors()).contains("has no checksum");
    }

    /** The snapshot of a large store has its leaves in another order. {@code snapshot status} runs bbolt's check. */
    @Test
    void oldAndNewEtcdRestoreTheLayoutOfALargeStore() throws Exception {
        Path file = folder.resolve("snapshot.db");
        NodeSpec source = quoin(folder.resolve("quoin"), "rocksdb")
                .environment("QUOIN_JAVA_OPTS", "-Dquoin.tuning=core.sort-bytes=12000,core.own-leaf-bytes=120");
        List<String> before = snapshot(source, file);
        assertThat(Files.size(file)).as("a page for each large version").isGreaterThan(REQUESTS * 2048L);
        for (Peer each :
                Stream.concat(Stream.of(peer), Peer.find().stream()).distinct().toList()) {
            peer = each;
            Path restored = Files.createTempDirectory(folder, "etcd").resolve("data");
            etcdutl("snapshot", "status", file.toString());
            etcdutl("snapshot", "restore", file.toString(), "--data-dir", restored.toString());
            same(goesOn(etcd(restored)), before);
        }
        Path own = folder.resolve("restored");
        quoinutl("snapshot", "restore", file.toString(), "--bump-revision=0", "--data-dir", own.toString());
        same(goesOn(quoin(own, "rocksdb")), before);
    }

    /** Kills etcd, so that its log has entries that are not in its database yet. */
    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void importsEtcdDataDirectory(String backend) throws Exception {
        assumeTrue(BACKENDS.contains(backend), "not chosen: add " + backend + " to -Dquoin.move.backends=");
        Path from = folder.resolve("etcd");
        List<String> before = killed(etcd(from));
        Path to = folder.resolve("quoin");
        quoinutl("import", "--from-etcd", from.toString(), "--data-dir", to.toString(), "--backend", backend);
        same(goesOn(quoin(to, backend)), before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void exportsDataDirectoryToEtcd(String backend) throws Exception {
        assumeTrue(BACKENDS.contains(backend), "not chosen: add " + backend + " to -Dquoin.move.backends=");
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        Path from = folder.resolve("quoin");
        List<String> before = killed(quoin(from, backend));
        Path to = folder.resolve("etcd");
        quoinutl("export", "--data-dir", from.toString(), "--to-etcd", to.toString());
        same(goesOn(etcd(to)), before);
    }

    /**
     * Moves a store that has begun and discarded generations, through a snapshot and through an export. The member
     * stops cleanly, so that the export takes the history from the store and not from the log.
     */
    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "lmdb", "mapdb"})
    void etcdTakesOverHistoryGenerations(String backend) throws Exception {
        assumeTrue(BACKENDS.contains(backend), "not chosen: add " + backend + " to -Dquoin.move.backends=");
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        Path from = folder.resolve("quoin");
        Path file = folder.resolve("snapshot.db");
        List<String> before;
        try (Node node = TinyStructures.enable(quoin(from, backend)).start();
                ApiClient client = node.client()) {
            discardGenerations(client);
            before = Observed.of(client);
            save(client, file);
            node.terminate();
        }
        Path restored = folder.resolve("restored");
        etcdutl("snapshot", "restore", file.toString(), "--data-dir", restored.toString());
        same(goesOn(etcd(restored)), before);
        Path exported = folder.resolve("exported");
        quoinutl("export", "--data-dir", from.toString(), "--to-etcd", exported.toString());
        same(goesOn(etcd(exported)), before);
    }

    private void discardGenerations(ApiClient client) {
        History history = new History(client, 3, false);
        history.make(REQUESTS);
        Poll.untilSuccess("a discarded generation", TIMEOUT, () -> {
            history.changes(REQUESTS / 2);
            long before = TinyStructures.generations(ports);
            history.compact(Observed.revision(client) - REQUESTS / 6);
            return assertThat(TinyStructures.generations(ports)).isLessThan(before);
        });
        history.changes(REQUESTS / 4);
        assertThat(TinyStructures.generations(ports)).isGreaterThan(1);
        assertThat(TinyStructures.cacheHits(ports)).isPositive();
    }

    /** Stops the member cleanly, because the export does not include entries that exist only in the shared log. */
    @Test
    void exportsSharedLogMemberToEtcd() {
        assumeTrue(Peer.findOfServedVersion().isPresent(), Peer.tooOld());
        Path from = folder.resolve("quoin");
        NodeSpec spec = NodeSpec.on(ports, ServerProgram.underTest().onSharedLog(), from);
        List<String> before = ended(spec, Node::terminate);
        Path to = folder.resolve("etcd");
        quoinutl("export", "--data-dir", from.toString(), "--to-etcd", to.toString());
        same(goesOn(etcd(to).flag("--force-new-cluster", "true")), before);
    }

    /** Versions of etcd before 3.7 read additional files at startup, so the export must create those files too. */
    @Test
    void exportsDataDirectoryToOlderEtcd() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        Path from = folder.resolve("quoin");
        List<String> before = killed(quoin(from, "rocksdb"));
        Path to = folder.resolve("etcd");
        quoinutl("export", "--data-dir", from.toString(), "--to-etcd", to.toString(), "--etcd-version", "3.5");
        same(goesOn(NodeSpec.on(ports, Peer.require().server(), to)), before);
    }

    /** Compares line by line, so that a failure shows only the first difference. */
    private static void same(List<String> after, List<String> before) {
        for (int i = 0; i < Math.min(after.size(), before.size()); i++) {
            assertThat(after.get(i))
                    .as("line %d, after %s", i, before.get(Math.max(0, i - 1)))
                    .isEqualTo(before.get(i));
        }
        assertThat(after).hasSameSizeAs(before);
    }

    private NodeSpec quoin(Path dataDir, String backend) {
        return NodeSpec.on(ports, ServerProgram.underTest(), dataDir).flag("--backend", backend);
    }

    private NodeSpec etcd(Path dataDir) {
        return NodeSpec.on(ports, peer.server(), dataDir);
    }

    private static List<String> snapshot(NodeSpec spec, Path file) throws IOException {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            new History(client, 1, !spec.program().isQuoin()).make(REQUESTS);
            List<String> observed = Observed.of(client);
            save(client, file);
            return observed;
        }
    }

    private static void save(ApiClient client, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            List<SnapshotResponse> chunks = client.collect(
                    EtcdMethods.MAINTENANCE_SNAPSHOT, SnapshotRequest.getDefaultInstance(), SnapshotResponse.class);
            assertThat(chunks.getLast().getRemainingBytes()).isZero();
            for (SnapshotResponse chunk : chunks) {
                chunk.getBlob().writeTo(out);
            }
        }
    }

    private static List<String> killed(NodeSpec spec) {
        return ended(spec, Node::kill);
    }

    private static List<String> ended(NodeSpec spec, Consumer<Node> end) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            new History(client, 2, !spec.program().isQuoin()).make(REQUESTS);
            List<String> observed = new ArrayList<>(Observed.of(client));
            observed.add(Observed.ids(client));
            end.accept(node);
            return observed;
        }
    }

    /**
     * Starts a server on migrated data, checks that it accepts a write, and returns its state from before that write.
     */
    private List<String> goesOn(NodeSpec spec) {
        try (Node node = spec.start();
                ApiClient client = node.client()) {
            List<String> observed = new ArrayList<>(Observed.of(client));
            if (Files.isDirectory(folder.resolve("etcd")) && !Files.exists(folder.resolve("snapshot.db"))) {
                observed.add(Observed.ids(client));
            }
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("after"))
                    .setValue(ByteString.copyFromUtf8("all"))
                    .build();
            client.call(EtcdMethods.KV_PUT, put, Message.class);
            return observed;
        }
    }

    private CommandResult etcdutl(String... arguments) {
        return run(peer.bin().resolve("etcdutl"), restoring(arguments));
    }

    private CommandResult quoinutl(String... arguments) {
        return run(ServerProgram.underTest().executable().resolveSibling("quoinutl"), restoring(arguments));
    }

    /**
     * Adds the member name, peer URL and cluster token to a restore command. The values are the same as those with
     * which the test later starts the member.
     */
    private List<String> restoring(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        if (words.contains("restore")) {
            words.addAll(List.of(
                    "--name=node",
                    "--initial-cluster=node=" + ports.peerUrl(),
                    "--initial-cluster-token=tests",
                    "--initial-advertise-peer-urls=" + ports.peerUrl()));
        }
        return words;
    }

    private static CommandResult run(Path program, List<String> arguments) {
        List<String> words =
                Stream.concat(Stream.of(program.toString()), arguments.stream()).toList();
        CommandResult result = new Command(words).run("", TIMEOUT);
        assertThat(result.exitCode()).as("%s: %s", words, result).isZero();
        return result;
    }
}
