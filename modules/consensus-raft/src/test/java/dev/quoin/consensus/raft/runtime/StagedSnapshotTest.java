package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.DiskOperation;
import dev.quoin.testkit.host.ProcessEnded;
import dev.quoin.testkit.host.SimSealing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshots with a state machine that stages a received snapshot next to its current state. */
class StagedSnapshotTest {
    private static final Map<String, String> SHORT_LOG = Map.of("snapshot-count", "5", "snapshot-catchup-entries", "0");

    private SimCluster cluster = new SimCluster(1, new RaftProvider(), SHORT_LOG, 3);

    @Test
    void damagedSnapshotIsRefusedAndSentAgain() throws IOException {
        SimMember late = leaveBehind();
        late.machine().stageSnapshots();
        cluster.awaitLeader().machine().damageSnapshots(2);

        late.start();
        cluster.awaitAgreement();

        assertThat(SimCluster.commandsOf(late)).contains("c0", "c19");
        assertThat(ArrivedSnapshotTest.snapshotFiles(late)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 10", "false, 40"})
    void survivesCrashAtEachDiskOperation(boolean encrypted, int uncommitted) {
        boolean crashed = true;
        for (int survived = 0; crashed; survived++) {
            cluster = new SimCluster(survived, new RaftProvider(), SHORT_LOG, 3);
            SimMember late = uncommitted == 0 ? leaveBehind() : deposeLeader(uncommitted);
            late.machine().stageSnapshots();
            if (encrypted) {
                late.host().disk().setSealing(new SimSealing(new SplittableRandom(1), true, "key"));
            }
            late.start();
            late.host().expectFatal();
            int[] left = {survived};
            late.host().disk().inject((operation, path) -> {
                if (operation.mutates() && left[0]-- <= 0) {
                    // Throw an I/O error because, unlike a simulated crash, it also ends the snapshot stream on the
                    // sender's side.
                    throw new IOException("the power fails");
                }
            });
            cluster.simulation()
                    .runUntil("crash or catch-up", () -> left[0] < 0 || isCaughtUp(late), SimCluster.PATIENCE);
            crashed = left[0] < 0;
            late.crash();
            late.host().disk().heal();
            late.host().expectFatal(false);

            late.start();
            if (SimCluster.commandsOf(late).contains("c19")) {
                assertThat(late.node().status().firstIndex())
                        .as("the log starts after the installed snapshot, with a crash at operation %d", survived)
                        .isGreaterThan(late.machine().appliedIndex());
            }
            cluster.proposeAndAwait(cluster.awaitLeader(), "afterwards");
            cluster.awaitAgreement();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void damagedSnapshotFileIsReplaced(int laterCommands) throws IOException {
        SimMember late = crashWithSnapshotFile();
        late.host().disk().flipBit(ArrivedSnapshotTest.snapshotFiles(late).getFirst(), 8L * 120);
        write("d", laterCommands);

        late.start();
        cluster.simulation().runFor(Duration.ofMillis(500));
        assertThat(late.node().trouble()).contains("cannot install the snapshot");
        cluster.awaitAgreement();

        assertThat(late.node().trouble()).isEmpty();
        assertThat(ArrivedSnapshotTest.snapshotFiles(late)).isEmpty();
        late.crash();
        late.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "afterwards");
        cluster.awaitAgreement();
    }

    @Test
    void damagedSnapshotFileIsReplacedWithoutLeader() throws IOException {
        SimMember late = crashWithSnapshotFile();
        late.host().disk().flipBit(ArrivedSnapshotTest.snapshotFiles(late).getFirst(), 8L * 120);
        cluster.awaitLeader().kill();

        late.start();

        cluster.proposeAndAwait(cluster.awaitLeader(), "afterwards");
        cluster.awaitAgreement();
    }

    @Test
    void snapshotFileWithoutSpaceIsKeptUntilItCanBeInstalled() throws IOException {
        SimMember late = crashWithSnapshotFile();
        cluster.members().stream().filter(SimMember::isRunning).forEach(SimMember::stop);
        late.host().disk().inject((operation, path) -> {
            if (operation == DiskOperation.OPEN && isSnapshotFile(path)) {
                throw new IOException(path + ": No space left on device");
            }
        });
        late.start();
        cluster.simulation().runFor(Duration.ofSeconds(10));
        assertThat(late.node().trouble()).contains("No space left");

        late.host().disk().heal();

        cluster.simulation()
                .runUntil("installation", () -> SimCluster.commandsOf(late).contains("c19"), SimCluster.PATIENCE);
    }

    @Test
    void leaderWithFrozenVolumeLetsAnotherMemberSendTheSnapshot() {
        SimMember late = leaveBehind();
        SimMember leader = cluster.awaitLeader();
        leader.host()
                .disk()
                .stallSyncsUntil(cluster.simulation().now() + Duration.ofDays(1).toNanos());
        leader.host().suspend(thread -> thread.contains("apply"));
        cluster.propose(leader, "waits");
        late.start();

        cluster.simulation()
                .runUntil(
                        "the others commit",
                        () -> SimCluster.commandsOf(late).contains("waits"),
                        Duration.ofSeconds(20));
    }

    /**
     * Crashes a member just before it installs a snapshot file. Quoin releases without snapshot staging could leave the
     * data directory in this state.
     */
    private SimMember crashWithSnapshotFile() {
        SimMember late = leaveBehind();
        boolean[] died = new boolean[1];
        late.host().disk().inject((operation, path) -> {
            if (operation == DiskOperation.OPEN && isSnapshotFile(path)) {
                died[0] = true;
                throw new ProcessEnded("about to install");
            }
        });
        late.start();
        cluster.simulation().runUntil("the crash", () -> died[0], SimCluster.PATIENCE);
        late.crash();
        late.host().disk().heal();
        late.machine().stageSnapshots();
        return late;
    }

    private SimMember leaveBehind() {
        cluster.startAll();
        SimMember late = cluster.member(cluster.awaitLeader().id() % 3 + 1);
        late.crash();
        // Restart the leader, so that the snapshot has a later term than the crashed member's log.
        SimMember leader = cluster.awaitLeader();
        leader.stop();
        leader.start();
        write("c", 20);
        return late;
    }

    /** Crashes a leader with uncommitted entries, which may reach beyond the snapshot that it will receive. */
    private SimMember deposeLeader(int uncommitted) {
        cluster.startAll();
        SimMember deposed = cluster.awaitLeader();
        cluster.awaitAgreement();
        cluster.network().isolate(deposed.id(), List.of(deposed.id() % 3 + 1, (deposed.id() + 1) % 3 + 1));
        long last = deposed.node().status().lastIndex();
        for (int i = 0; i < uncommitted; i++) {
            cluster.propose(deposed, "lost" + i);
        }
        cluster.simulation().runFor(Duration.ofMillis(100));
        assertThat(deposed.node().status().lastIndex()).isEqualTo(last + uncommitted);
        deposed.crash();
        cluster.network().mend();
        write("c", 20);
        return deposed;
    }

    private void write(String prefix, int count) {
        SimMember leader = cluster.awaitLeader();
        for (int i = 0; i < count; i++) {
            cluster.proposeAndAwait(leader, prefix + i);
        }
        List<SimMember> running =
                cluster.members().stream().filter(SimMember::isRunning).toList();
        running.forEach(member -> member.node().compact(member.machine().persist()));
        cluster.simulation().runFor(Duration.ofMillis(100));
    }

    private boolean isCaughtUp(SimMember member) {
        return member.node().status().appliedIndex()
                >= cluster.leaders().getFirst().node().status().appliedIndex();
    }

    private static boolean isSnapshotFile(Path path) {
        return path.toString().endsWith(".snap");
    }
}
