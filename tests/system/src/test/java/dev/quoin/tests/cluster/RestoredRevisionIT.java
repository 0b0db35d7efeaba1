package dev.quoin.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.tests.harness.Command;
import dev.quoin.tests.harness.CommandResult;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.harness.NodeSpec;
import dev.quoin.tests.harness.ProcessCluster;
import dev.quoin.tests.harness.ServerProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a client cannot resume a watch across a restore. The source is restored to revision 2 of 4. */
class RestoredRevisionIT {
    private static final long LAST_REVISION = 4;

    @TempDir
    Path directory;

    private BackupArchive archive;
    private String snapshot;
    private int restores;

    @BeforeEach
    void runSource() {
        archive = BackupArchive.in(directory);
        snapshot = directory.resolve("snapshot.db").toString();
        try (Node node = archive.enable(spec("source"))
                        .flag("--backup-interval", "100ms")
                        .start();
                MemberClient client = client(node)) {
            BackupArchive.awaitCurrent(node.spec());
            client.put("key", "kept");
            ctl(node, "snapshot", "save", snapshot).expectSuccess();
            client.put("key", "lost");
            assertThat(client.put("key", "lost")).isEqualTo(LAST_REVISION);
            BackupArchive.awaitCurrent(node.spec());
        }
    }

    @Test
    @Tag("gate")
    void repeatedSnapshotRestoresCancelResumedWatches() {
        long lastSeen = LAST_REVISION;
        for (int i = 0; i < 2; i++) {
            NodeSpec restored = restoreSnapshot("quoinutl");
            try (Node node = restored.start()) {
                lastSeen = requireRaised(node, lastSeen);
                node.kill();
            }
            try (Node node = restored.start();
                    MemberClient client = client(node)) {
                assertThat(client.revision()).as("after a restart").isEqualTo(lastSeen);
            }
        }
    }

    @Test
    void forcedStartOfAnUnstartedRestoreOrUnderEtcdsNameCancelsResumedWatches() {
        NodeSpec restored = restoreSnapshot("quoinutl").flag("--force-new-cluster", "true");
        long lastSeen;
        try (Node node = restored.start()) {
            lastSeen = requireRaised(node, LAST_REVISION);
        }
        Path etcd = ServerProgram.underTest().executable().resolveSibling("../compat/bin/etcd");
        NodeSpec survivor = restoreSnapshot("quoinutl", "--bump-revision=0")
                .program(new ServerProgram(ServerProgram.Kind.QUOIN, etcd, false))
                .flag("--force-new-cluster", "true");
        try (Node node = survivor.start()) {
            requireRaised(node, lastSeen);
        }
    }

    @Test
    void explicitAmountsKeepTheirMeaning() {
        try (Node node = restoreSnapshot("quoinutl", "--bump-revision=1000").start()) {
            assertThat(requireRaised(node, LAST_REVISION)).isEqualTo(1003);
        }
        NodeSpec forced = restoreSnapshot("quoinutl", "--bump-revision=0")
                .flag("--force-new-cluster", "true")
                .flag("--force-new-cluster-bump-amount", "0");
        try (Node node = forced.start();
                MemberClient client = client(node)) {
            assertThat(client.revision()).isEqualTo(2);
        }
    }

    /** A revision that is ahead of the clock is the same as a clock that is behind. */
    @Test
    void dataThatIsAheadOfTheClockIsNotRecoveredToALowerRevision() {
        NodeSpec ahead = restoreSnapshot("quoinutl", "--bump-revision=" + (1L << 55));
        try (Node node = ahead.start()) {
            ctl(node, "snapshot", "save", snapshot).expectSuccess();
        }
        Path target = directory.resolve("refused");
        assertThat(run("quoinutl", List.of("snapshot", "restore", snapshot, "--data-dir=" + target))
                        .toString())
                .startsWith("exit code 1")
                .contains("set the time, or pass a --bump-revision");
        assertThat(target).doesNotExist();

        // The bump stays due if the start is interrupted, and the flag is removed.
        for (String forces : List.of("true", "false")) {
            try (Node node = ahead.flag("--force-new-cluster", forces).launch()) {
                node.log().awaitLine(line -> line.contains("waiting for the clock"), Eventually.TIMEOUT, "the reason");
                node.terminate();
                assertThat(node.log().soFar()).noneMatch(line -> line.contains("ready to serve client requests"));
            }
        }
        ahead.flag("--force-new-cluster", "true").flag("--force-new-cluster-bump-amount", "1000");
        try (Node node = ahead.start()) {
            requireRaised(node, (1L << 55) + 2);
        }
    }

    @Test
    void exportWaitsForTheFirstStart() {
        NodeSpec restored = restoreSnapshot("quoinutl");
        List<String> export =
                List.of("export", "--data-dir=" + restored.dataDir(), "--to-etcd=" + directory.resolve("exported"));
        assertThat(run("quoinutl", export).toString()).startsWith("exit code 1").contains("start the cluster once");
        try (Node node = restored.start()) {
            node.terminate();
        }
        run("quoinutl", export).expectSuccess();
    }

    @Test
    void etcdutlAndABumpOfZeroKeepTheHistory() {
        for (NodeSpec restored :
                List.of(restoreSnapshot("../compat/bin/etcdutl"), restoreSnapshot("quoinutl", "--bump-revision=0"))) {
            try (Node node = restored.start();
                    MemberClient client = client(node)) {
                assertThat(client.revision()).isEqualTo(2);
                assertThat(ctl(node, "get", "key", "--rev=1").expectSuccess().text())
                        .isEmpty();
            }
        }
    }

    @Test
    void backupRestoreCancelsResumedWatchesAlsoAfterAnEarlierRestore() {
        String point = archive.run("quoinutl", "backup", "restore", "--dry-run", "--to-revision=2")
                .expectSuccess()
                .text();
        String timeline = "--timeline=" + point.replaceAll("(?s).*--timeline (\\S+).*", "$1");
        long lastSeen;
        try (ProcessCluster first = ProcessCluster.of(directory, 3).flag("--backup-interval", "100ms")) {
            List<NodeSpec> early = first.specs().subList(0, 2);
            early.forEach(
                    member -> restoreBackup(archive.enable(member), timeline).expectSuccess());
            early.stream().map(first::launch).toList().forEach(Node::awaitReady);
            lastSeen = requireRaised(first.node(0), LAST_REVISION);
            awaitBackup(lastSeen);

            // A member that is restored after its peers have written to the archive gets their revision.
            NodeSpec late = archive.enable(first.spec("m2"));
            restoreBackup(late, timeline).expectSuccess();
            first.launch(late).awaitReady();
            try (MemberClient client = client(first.node(2))) {
                assertThat(client.get("key", false)).isEqualTo("new");
                assertThat(client.revision()).isEqualTo(lastSeen);
            }
        }

        // The restored cluster's timeline begins after its bump, so only the source's has this revision.
        assertThat(archive.run("quoinutl", "backup", "restore", "--to-revision=3", "--bump-revision=1000", "--dry-run")
                        .expectSuccess()
                        .errors())
                .contains("does not exceed the archived revision " + lastSeen);
        try (Node node = archive.restore(directory.resolve("second"), timeline, "--to-revision=2")
                .start()) {
            requireRaised(node, lastSeen);
        }
    }

    /** Returns the revision of a new put. */
    private static long requireRaised(Node node, long lastSeen) {
        long revision;
        try (MemberClient client = client(node)) {
            assertThat(client.get("key", false)).isEqualTo("kept");
            revision = client.put("key", "new");
        }
        assertThat(revision).isGreaterThan(lastSeen);
        assertThat(ctl(node, "watch", "key", "--rev=" + (lastSeen + 1)).errors())
                .contains("has been compacted");
        return revision;
    }

    private CommandResult restoreBackup(NodeSpec member, String... flags) {
        List<String> words = new ArrayList<>(List.of("backup", "restore", "--to-revision=2"));
        words.addAll(member.restoreFlags());
        words.addAll(List.of(flags));
        return archive.run("quoinutl", words.toArray(String[]::new));
    }

    /** Waits until the archive has a revision of the restored cluster. */
    private void awaitBackup(long revision) {
        Eventually.until(
                "a backup of the restored cluster",
                Eventually.TIMEOUT,
                () -> archive.run("quoinutl", "backup", "restore", "--dry-run")
                        .text()
                        .contains(String.valueOf(revision)));
    }

    private NodeSpec restoreSnapshot(String tool, String... flags) {
        NodeSpec restored = spec("restored-" + restores++);
        List<String> words = new ArrayList<>(List.of("snapshot", "restore", snapshot));
        words.addAll(restored.restoreFlags());
        words.addAll(List.of(flags));
        run(tool, words).expectSuccess();
        return restored;
    }

    private NodeSpec spec(String name) {
        ServerProgram plain = new ServerProgram(
                ServerProgram.Kind.QUOIN, ServerProgram.underTest().executable(), false);
        return NodeSpec.of(plain, directory.resolve(name));
    }

    private static MemberClient client(Node node) {
        return new MemberClient(node.ports(), Eventually.TIMEOUT);
    }

    private static CommandResult ctl(Node node, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--endpoints=" + node.ports().clientEndpoint());
        return run("quoinctl", all);
    }

    private static CommandResult run(String program, List<String> words) {
        List<String> all = new ArrayList<>(words);
        all.addFirst(
                ServerProgram.underTest().executable().resolveSibling(program).toString());
        return new Command(all).run("", Eventually.TIMEOUT);
    }
}
