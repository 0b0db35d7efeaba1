package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quoin.api.consensus.LogSeed;
import dev.quoin.api.consensus.LoggedEntry;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests starting a new log from existing member state. */
class SeededLogTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.besideMembers(simulation);
    private final SharedLogEngineProvider engine = new SharedLogEngineProvider();
    private final SimCluster cluster = new SimCluster(simulation, log.under(engine), Map.of(), 3);

    /** Stops all members and gives each an empty log that is seeded from its state. */
    private void moveToNewLog(Predicate<SimMember> isUpToDate) throws IOException {
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        cluster.proposeAndAwait(leader, "a", "b");
        cluster.awaitAgreement();
        cluster.members().forEach(member -> member.machine().persist());
        cluster.proposeAndAwait(leader, "c");
        cluster.awaitAgreement();
        cluster.members().stream()
                .filter(isUpToDate)
                .forEach(member -> member.machine().persist());
        long term = leader.node().status().term();
        for (SimMember member : cluster.members()) {
            member.kill();
            member.host().disk().delete(SimMember.DIRECTORY.resolve("place"));
            long applied = isUpToDate.test(member)
                    ? member.machine().appliedIndex()
                    : index(member.machine().commands().get(1));
            SnapshotMeta state =
                    new SnapshotMeta(applied, term, member.machine().membership());
            create(member, new LogSeed(state, term, 0, applied, Collections.emptyIterator()));
        }
        log.content().loseBehind(0);
    }

    private static long index(String command) {
        return Long.parseLong(command.substring(0, command.indexOf(':')));
    }

    private void create(SimMember member, LogSeed seed) {
        engine.createLog(member.host().disk(), SimMember.DIRECTORY, new MemberIdentity(0xc1, member.id()), seed);
    }

    @Test
    void membersWithEqualStateContinue() throws IOException {
        moveToNewLog(member -> true);
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        cluster.proposeAndAwait(leader, "d");
        cluster.awaitAgreement();
        assertThat(cluster.members())
                .allSatisfy(member -> assertThat(SimCluster.commandsOf(member)).containsExactly("a", "b", "c", "d"));
    }

    @Test
    void memberWithOlderStateReceivesSnapshot() throws IOException {
        moveToNewLog(member -> member.id() != 2);
        cluster.member(1).start();
        cluster.member(3).start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "d");
        cluster.member(2).start();
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(cluster.member(2))).containsExactly("a", "b", "c", "d");
    }

    /** If the member with the newer state joined, it would lose writes that it has acknowledged. */
    @Test
    void memberWithNewerStateDoesNotJoin() throws IOException {
        moveToNewLog(member -> member.id() == 2);
        cluster.member(1).start();
        cluster.member(3).start();
        cluster.awaitLeader();
        SimMember newer = cluster.member(2);
        newer.start();
        simulation.runUntil(
                "the member reports the problem",
                () -> newer.node().trouble().contains("start this member first"),
                SimCluster.PATIENCE);
        assertThat(SimCluster.commandsOf(newer)).containsExactly("a", "b", "c");
    }

    @Test
    void rejectsSeedWithUnappliedCommands() {
        SimMember member = cluster.member(1);
        SnapshotMeta state = new SnapshotMeta(3, 1, member.machine().membership());
        LoggedEntry command = new LoggedEntry(4, 1, LoggedEntry.Kind.COMMAND, List.of(), new byte[] {1});
        assertThatThrownBy(() -> create(
                        member, new LogSeed(state, 1, 0, 4, List.of(command).iterator())))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("the command at index 4");
    }
}
