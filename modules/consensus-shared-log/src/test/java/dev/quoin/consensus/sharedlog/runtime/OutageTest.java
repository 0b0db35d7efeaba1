package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.testkit.consensus.RecordingMachine;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests corrupt and foreign logs, leader changes and idle clusters. */
class OutageTest {
    private static final Map<String, String> CONFIG = Map.of("snapshot-catchup-entries", "100");

    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final SimCluster cluster = new SimCluster(simulation, log.under(new SharedLogEngineProvider()), CONFIG, 3);

    private SimMember started() {
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        cluster.proposeAndAwait(leader, "a", "b", "c");
        cluster.awaitAgreement();
        // A member that is stopped before its admission cannot serve alone.
        cluster.awaitKnownLeader();
        return leader;
    }

    @Test
    void stopsAppendingToEmptiedLog() {
        SimMember leader = started();
        log.content().loseBehind(0);
        simulation.runUntil("nobody leads", () -> leader.node().status().leaderId() == 0, SimCluster.PATIENCE);
        assertThat(leader.node().trouble()).contains("it has lost records");
        SimCluster.Proposal refused = cluster.propose(leader, "d");
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(refused.dropped()).isEqualTo("NO_LEADER");
        assertThat(log.content().end()).isZero();
        assertThat(SimCluster.commandsOf(leader)).containsExactly("a", "b", "c");
    }

    /**
     * The log loses its last records, and a member that never read them appends new records at the same positions. The
     * members that did read the lost records must not apply the new ones.
     */
    @Test
    void memberThatReadLostRecordsStopsApplying() {
        SimMember leader = started();
        SimMember behind = cluster.members().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
        behind.kill();
        long kept = log.content().end();
        cluster.proposeAndAwait(leader, "lost 1", "lost 2");
        log.content().loseBehind(kept);
        for (SimMember member : cluster.members()) {
            if (member != behind) {
                member.node().compact(member.machine().persist());
                simulation.runFor(Duration.ofMillis(1));
                member.kill();
            }
        }
        behind.start();
        cluster.awaitLeader();
        cluster.proposeAndAwait(behind, "d", "e", "f", "g");
        cluster.startAll();
        simulation.runFor(Duration.ofSeconds(30));
        for (SimMember member : cluster.members()) {
            List<String> commands = SimCluster.commandsOf(member);
            assertThat(commands.contains("lost 1") && commands.contains("g"))
                    .as("%s", commands)
                    .isFalse();
        }
    }

    /** A store is synced after its engine has closed, so the engine is not told what became durable. */
    @Test
    void memberThatAppliedLostRecordsRefusesAfterEveryRestart() {
        SimMember leader = started();
        List<SimMember> others =
                cluster.members().stream().filter(member -> member != leader).toList();
        others.forEach(SimMember::kill);
        long kept = log.content().end();
        cluster.proposeAndAwait(leader, "lost");
        leader.machine().persist();
        leader.stop();
        log.content().loseBehind(kept);
        others.getFirst().start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "d", "e", "f", "g");
        for (int restart = 0; restart < 2; restart++) {
            leader.start();
            simulation.runFor(Duration.ofSeconds(10));
            assertThat(SimCluster.commandsOf(leader)).containsExactly("a", "b", "c", "lost");
            assertThat(leader.node().trouble()).contains("it has lost records");
            leader.stop();
        }
    }

    @Test
    void resumesFromStateThatMissedItsLastSync() {
        SimMember leader = started();
        cluster.members()
                .forEach(member -> member.node().compact(member.machine().persist()));
        // Heartbeats trim the log beyond the last durable entry.
        simulation.runFor(Duration.ofMinutes(10));
        cluster.proposeAndAwait(leader, "d");
        cluster.awaitAgreement();
        cluster.members().forEach(SimMember::stop);
        cluster.startAll();
        cluster.proposeAndAwait(cluster.awaitLeader(), "e");
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(leader)).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void rejectsLogOfAnotherCluster() throws IOException {
        SimMember leader = started();
        SimHost host = new SimHost(simulation, "stranger");
        Path folder = Path.of("/stranger");
        host.disk().createDirectories(folder);
        host.disk().settle();
        Bootstrap founding = new Bootstrap(List.of(SimCluster.change(MemberChange.Kind.ADD_VOTER, 9)));
        RecordingMachine machine = new RecordingMachine(new RecordingMachine.Durable());
        ConsensusNode stranger = log.under(new SharedLogEngineProvider())
                .open(
                        new SharedLogEngineProvider().configSpec().read(Map.of()),
                        new ConsensusContext(
                                host,
                                folder,
                                new MemberIdentity(0xc2, 9),
                                founding,
                                machine,
                                cluster.network().connect(9)));
        stranger.start();
        simulation.runUntil(
                "the foreign cluster is reported",
                () -> stranger.trouble().contains("the shared log belongs to cluster c1, not to c2"),
                SimCluster.PATIENCE);
        assertThat(stranger.status().leaderId()).isZero();
        assertThat(machine.commands()).isEmpty();
        cluster.proposeAndAwait(leader, "d");
        assertThat(SimCluster.commandsOf(leader)).containsExactly("a", "b", "c", "d");
        stranger.close();
    }

    /** A leader's own proposal, such as a lease expiry, must not be applied under the next leader. */
    @Test
    void dropsLeaderProposalAfterLeaderChange() {
        SimMember leader = started();
        SimMember next = cluster.members().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
        leader.host().pause();
        SimCluster.Proposal late = cluster.propose(leader, "late");
        simulation.runUntil(
                "another member is the leader",
                () -> cluster.leaders().stream().anyMatch(one -> one != leader),
                SimCluster.PATIENCE);
        leader.host().resume();
        cluster.awaitKnownLeader();
        cluster.proposeAndAwait(next, "d");
        cluster.awaitAgreement();
        simulation.runUntil(
                "the proposal is dropped", () -> late.dropped().equals("LEADER_CHANGED"), SimCluster.PATIENCE);
        assertThat(SimCluster.commandsOf(next)).containsExactly("a", "b", "c", "d");
    }

    /** The leader of an idle cluster still appends heartbeats, so they must be trimmed. */
    @Test
    void idleClusterKeepsLogSmall() {
        started();
        cluster.members()
                .forEach(member -> member.node().compact(member.machine().persist()));
        simulation.runFor(Duration.ofSeconds(10));
        long before = log.content().end();
        for (int minute = 0; minute < 60; minute++) {
            // Two delayed heartbeats can cause an election, whose entry a real store syncs too.
            cluster.members()
                    .forEach(member -> member.node().compact(member.machine().persist()));
            simulation.runFor(Duration.ofMinutes(1));
        }
        assertThat(log.content().end() - before).isLessThan(5 * 3600);
        assertThat(log.content().size()).isLessThan(300);
        SimMember member = cluster.member(2);
        member.crash();
        simulation.runFor(Duration.ofMinutes(10));
        member.start();
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(member)).containsExactly("a", "b", "c");
    }
}
