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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a client cannot resume a watch across a restore. The source is restored to revision 2 of 4. */
class RestoredRevisionIT {
    private static final long BUMP = 1_000_000_000;
    private static final long LAST_REVISION = 4;

    @TempDir
    Path directory;

    private BackupArchive archive;
    private String snapshot;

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
    void snapshotRestoreCancelsResumedWatches() {
        try (Node node = restoreSnapshot("quoinutl").start()) {
            requireRaised(node, 2 + BUMP, LAST_REVISION);
        }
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
        assertThat(point).doesNotContain("--bump-revision");
        String timeline = "--timeline=" + point.replaceAll("(?s).*--timeline (\\S+).*", "$1");
        try (ProcessCluster first = ProcessCluster.of(directory, 3).flag("--backup-interval", "100ms")) {
            List<NodeSpec> early = first.specs().subList(0, 2);
            early.forEach(
                    member -> restoreBackup(archive.enable(member), timeline).expectSuccess());
            early.stream().map(first::launch).toList().forEach(Node::awaitReady);
            requireRaised(first.node(0), 2 + BUMP, LAST_REVISION);
            awaitBackup();

            // A member that is restored after its peers have written to the archive gets their revision.
            NodeSpec late = archive.enable(first.spec("m2"));
            restoreBackup(late, timeline).expectSuccess();
            first.launch(late).awaitReady();
            try (MemberClient client = client(first.node(2))) {
                assertThat(client.get("key", false)).isEqualTo("new");
            }

            // All members have run, so the same command now begins another restore.
            NodeSpec again = first.reconfigure("m2", late.program(), directory.resolve("again"));
            Eventually.until(
                    "a refusal of the default bump",
                    Eventually.TIMEOUT,
                    () -> restoreBackup(again, timeline, "--dry-run").text().contains("--bump-revision 2000000000"));
            assertThat(restoreBackup(again, timeline).toString()).startsWith("exit code 1");
        }

        Path second = directory.resolve("second");
        assertThat(archive.run("quoinutl", "backup", "restore", timeline, "--to-revision=2", "--data-dir=" + second)
                        .toString())
                .startsWith("exit code 1")
                .contains("--bump-revision 2000000000");
        assertThat(second).doesNotExist();
        assertThat(archive.run("quoinutl", "backup", "restore", timeline, "--to-revision=2", "--dry-run")
                        .expectSuccess()
                        .text())
                .contains("--bump-revision 2000000000");
        try (Node node = archive.restore(second, timeline, "--to-revision=2", "--bump-revision=2000000000")
                .start()) {
            requireRaised(node, 2 + 2 * BUMP, 3 + BUMP);
        }
    }

    private static void requireRaised(Node node, long revision, long lastSeen) {
        try (MemberClient client = client(node)) {
            assertThat(client.get("key", false)).isEqualTo("kept");
            assertThat(client.put("key", "new")).isEqualTo(revision + 1);
        }
        assertThat(ctl(node, "watch", "key", "--rev=" + (lastSeen + 1)).errors())
                .contains("has been compacted");
    }

    private CommandResult restoreBackup(NodeSpec member, String... flags) {
        List<String> words = new ArrayList<>(List.of("backup", "restore", "--to-revision=2"));
        words.addAll(member.restoreFlags());
        words.addAll(List.of(flags));
        return archive.run("quoinutl", words.toArray(String[]::new));
    }

    /** Waits until the archive has a revision of the restored cluster. */
    private void awaitBackup() {
        Eventually.until(
                "a backup of the restored cluster",
                Eventually.TIMEOUT,
                () -> archive.run("quoinutl", "backup", "restore", "--dry-run")
                        .text()
                        .contains(String.valueOf(3 + BUMP)));
    }

    private NodeSpec restoreSnapshot(String tool, String... flags) {
        NodeSpec restored = spec("restored-" + flags.length);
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
