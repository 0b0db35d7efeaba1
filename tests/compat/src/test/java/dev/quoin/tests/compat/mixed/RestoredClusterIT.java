package dev.quoin.tests.compat.mixed;

import static dev.quoin.tests.compat.mixed.Members.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.Peer;
import dev.quoin.tests.harness.Ports;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that Quoin can import the members of a recovered etcd cluster. The cluster was either restored with etcdutl or
 * forcibly reduced to one member.
 */
class RestoredClusterIT {
    private static final List<String> ALL = List.of("m1", "m2", "m3");
    private static final String TOKEN = "tests";

    @TempDir
    Path folder;

    private final ServerProgram quoin = ServerProgram.underTest();
    private final Map<String, Ports> ports = new TreeMap<>();
    private final Map<String, Path> data = new TreeMap<>();
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Members members = new Members(nodes);
    private Peer peer;
    private int directories;

    @BeforeEach
    void findPeer() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        peer = Peer.require();
        assumeTrue(Files.isExecutable(peer.bin().resolve("etcdutl")), "no etcdutl beside etcd in " + peer.bin());
        ALL.forEach(name -> ports.put(name, Ports.free()));
    }

    @AfterEach
    void close() {
        nodes.values().forEach(Node::close);
    }

    @Test
    void importedMemberJoinsClusterRestoredFromItsOwnBackup() {
        backUp(ports.get("m1"));
        ALL.forEach(name -> restore(name, ALL, TOKEN));
        start(peer.server(), ALL);
        importMember("m1");
        start(quoin, List.of("m1"));
        assertReplicates();
    }

    @Test
    void stoppedClusterRestoredFromAnotherMachineStartsAfterImport() {
        backUp(Ports.free());
        for (String name : ALL) {
            restore(name, ALL, TOKEN);
            importMember(name);
        }
        start(quoin, ALL);
        assertReplicates();
    }

    @Test
    void memberForcedToNewClusterStartsAloneAfterImport() {
        backUp(Ports.free());
        ALL.forEach(name -> restore(name, ALL, TOKEN));
        start(peer.server(), ALL);
        nodes.values().forEach(Node::kill);
        nodes.clear();
        nodes.put(
                "m1",
                spec("m1", peer.server()).flag("--force-new-cluster", "true").start());
        importMember("m1");
        start(quoin, List.of("m1"));
        members.putThroughAll("alone");
        assertThat(quoinctl("member", "list").expectSuccess().text().lines()).hasSize(1);
    }

    @Test
    void hashesStayEqualAfterRevisionBump() {
        backUp(Ports.free());
        ALL.forEach(name -> restore(name, ALL, TOKEN, "--bump-revision=1000000000", "--mark-compacted"));
        start(peer.server(), ALL);
        importMember("m1");
        start(quoin, List.of("m1"));
        assertReplicates();

        long revision = members.status("m1").getHeader().getRevision();
        assertThat(revision).isGreaterThan(1_000_000_000L);
        quoinctl("compaction", Long.toString(revision)).expectSuccess();
        assertReplicates();

        stop("m1");
        Path exported = newDirectory();
        quoinutl("export", "--data-dir=" + data.get("m1"), "--to-etcd=" + exported, "--etcd-version=" + peer.version());
        data.put("m1", exported);
        start(peer.server(), List.of("m1"));
        assertReplicates();
    }

    @Test
    void importedMemberRefusesToStartIfItsPeersAreAnotherCluster() {
        backUp(Ports.free());
        restore("m1", ALL, TOKEN);
        restore("m2", ALL, TOKEN);
        restore("m3", ALL, "another-token");
        start(peer.server(), List.of("m1", "m2"));
        importMember("m3");
        CommandResult result = spec("m3", quoin).command().run("", Duration.ofMinutes(1));
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("belong to another cluster").doesNotContain("ready to serve");
    }

    @Test
    void migrationCheckReportsMembersThatDisagreeOnMembership() {
        backUp(Ports.free());
        ALL.forEach(name -> restore(name, ALL, TOKEN));
        start(peer.server(), ALL);
        stop("m3");
        restore("m3", List.of("m3"), TOKEN);
        start(peer.server(), List.of("m3"));
        CommandResult result = quoinctl("migrate-cluster", "--check");
        assertThat(result.exitCode()).isNotZero();
        assertThat(result.errors()).contains("the members disagree on the membership");
    }

    /** Saves a snapshot of a one-member etcd cluster. The member's ID is derived from the given ports. */
    private void backUp(Ports at) {
        try (Node single = NodeSpec.on(at, peer.server(), newDirectory()).start()) {
            Members source = new Members(Map.of("source", single));
            source.putThroughAll("first");
            source.putThroughAll("second");
            run(peer.etcdctl(), List.of("--endpoints=" + at.clientEndpoint(), "snapshot", "save", backup()))
                    .expectSuccess();
        }
    }

    private String backup() {
        return folder.resolve("backup.db").toString();
    }

    private void restore(String name, List<String> cluster, String token, String... flags) {
        data.put(name, newDirectory());
        List<String> arguments = new ArrayList<>(List.of(
                "snapshot",
                "restore",
                backup(),
                "--data-dir=" + data.get(name),
                "--name=" + name,
                "--initial-cluster=" + initialCluster(cluster),
                "--initial-cluster-token=" + token,
                "--initial-advertise-peer-urls=" + ports.get(name).peerUrl()));
        arguments.addAll(List.of(flags));
        run(peer.bin().resolve("etcdutl"), arguments).expectSuccess();
    }

    private void importMember(String name) {
        stop(name);
        Path to = newDirectory();
        quoinutl("import", "--from-etcd=" + data.get(name), "--data-dir=" + to);
        data.put(name, to);
    }

    private void stop(String name) {
        Node running = nodes.remove(name);
        if (running != null) {
            running.terminate();
        }
    }

    private void start(ServerProgram program, List<String> names) {
        names.forEach(name -> nodes.put(name, spec(name, program).launch()));
        names.forEach(name -> nodes.get(name).awaitReady());
    }

    private NodeSpec spec(String name, ServerProgram program) {
        return NodeSpec.on(ports.get(name), program, data.get(name))
                .flag("--name", name)
                .flag("--initial-cluster", initialCluster(ALL));
    }

    private String initialCluster(List<String> names) {
        return names.stream()
                .map(name -> name + "=" + ports.get(name).peerUrl())
                .collect(Collectors.joining(","));
    }

    private void assertReplicates() {
        members.putThroughAll("value");
        members.assertSameHash();
    }

    private Path newDirectory() {
        return folder.resolve("data" + directories++);
    }

    private void quoinutl(String... arguments) {
        run(quoin.executable().resolveSibling("quoinutl"), List.of(arguments)).expectSuccess();
    }

    private CommandResult quoinctl(String... arguments) {
        List<String> words =
                new ArrayList<>(List.of("--endpoints=" + ports.get("m1").clientEndpoint()));
        words.addAll(List.of(arguments));
        words.add("--command-timeout=30s");
        return run(quoin.executable().resolveSibling("quoinctl"), words);
    }

    private static CommandResult run(Path program, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of(program.toString()));
        words.addAll(arguments);
        return new Command(words).run("", TIMEOUT);
    }
}
