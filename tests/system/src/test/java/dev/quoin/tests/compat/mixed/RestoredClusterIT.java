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
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    private final ProcessCluster processes = new ProcessCluster(quoin, "http", "http");
    private final Members members = new Members(processes.nodesByName());
    private Peer peer;
    private int directories;

    @BeforeEach
    void findPeer() {
        assumeTrue(Peer.find().isPresent(), Peer.missing());
        peer = Peer.require();
        assumeTrue(Files.isExecutable(peer.bin().resolve("etcdutl")), "no etcdutl beside etcd in " + peer.bin());
        ALL.forEach(name -> processes.add(name, folder.resolve(name)));
    }

    @AfterEach
    void close() {
        processes.close();
    }

    @Test
    void importedMemberJoinsClusterRestoredFromItsOwnBackup() {
        backUp(processes.spec("m1").ports());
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
        processes.nodes().forEach(Node::kill);
        ALL.forEach(processes::stop);
        processes
                .launch(spec("m1", peer.server()).flag("--force-new-cluster", "true"))
                .awaitReady();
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

        processes.stop("m1");
        Path exported = newDirectory();
        quoinutl("export", "--data-dir=" + data("m1"), "--to-etcd=" + exported, "--etcd-version=" + peer.version());
        processes.reconfigure("m1", peer.server(), exported);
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
        processes.stop("m3");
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
        NodeSpec restored = processes.reconfigure(name, peer.server(), newDirectory());
        List<String> arguments = new ArrayList<>(List.of(
                "snapshot",
                "restore",
                backup(),
                "--data-dir=" + data(name),
                "--name=" + name,
                "--initial-cluster="
                        + ProcessCluster.initialCluster(cluster.stream().map(processes::spec)),
                "--initial-cluster-token=" + token,
                "--initial-advertise-peer-urls=" + restored.advertisedPeerUrl()));
        arguments.addAll(List.of(flags));
        run(peer.bin().resolve("etcdutl"), arguments).expectSuccess();
    }

    private void importMember(String name) {
        processes.stop(name);
        Path to = newDirectory();
        quoinutl("import", "--from-etcd=" + data(name), "--data-dir=" + to);
        processes.reconfigure(name, quoin, to);
    }

    private void start(ServerProgram program, List<String> names) {
        names.forEach(name -> processes.launch(spec(name, program)));
        names.forEach(name -> processes.node(name).awaitReady());
    }

    private NodeSpec spec(String name, ServerProgram program) {
        return processes.reconfigure(name, program, data(name));
    }

    private Path data(String name) {
        return processes.spec(name).dataDir();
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
        List<String> words = new ArrayList<>(
                List.of("--endpoints=" + processes.spec("m1").ports().clientEndpoint()));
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
