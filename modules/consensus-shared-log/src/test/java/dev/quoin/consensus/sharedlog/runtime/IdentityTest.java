package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Bootstrap;
import dev.quoin.api.consensus.ConsensusContext;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.ConsensusProvider;
import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.testkit.consensus.RecordingMachine;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.SimHost;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import dev.quoin.testkit.sim.SimNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a second process that has the ID of the only member. */
class IdentityTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final ConsensusProvider engine = log.under(new SharedLogEngineProvider());
    private final SimCluster cluster = new SimCluster(simulation, engine, Map.of("snapshot-catchup-entries", "0"), 1);
    private final SimMember original = cluster.member(1);
    private final SimHost other = new SimHost(simulation, "other");

    @Test
    void laterProcessExitsAndOriginalReadsItsWrites() throws IOException {
        original.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "a");
        original.host().pause();
        ConsensusNode copy = startOther();
        copy.propose(new byte[] {'b'}, Priority.NORMAL, reason -> {});
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(original.node().isReadSafeNow()).isFalse();

        original.host().resume();
        simulation.runFor(Duration.ofSeconds(5));
        assertThat(other.fatalReason()).contains("another process is already running as member 1");
        cluster.proposeAndAwait(original, "c");
        assertThat(SimCluster.commandsOf(original)).containsExactly("a", "b", "c");
    }

    @Test
    void wipedMemberExitsIfLogIsTrimmed() throws IOException {
        original.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "a");
        original.node().compact(original.machine().persist());
        simulation.runFor(Duration.ofSeconds(5));
        original.kill();
        startOther();
        assertThat(other.fatalReason())
                .contains("the data directory is empty", "other members exist, remove this member");
    }

    @Test
    void laterProcessExitsWhileItWaitsForSnapshot() throws IOException {
        original.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "a");
        original.node().compact(original.machine().persist());
        simulation.runFor(Duration.ofSeconds(5));
        startOther(List.of());
        simulation.runFor(Duration.ofSeconds(10));
        assertThat(other.fatalReason()).contains("another process is already running as member 1");
        cluster.proposeAndAwait(original, "b");
    }

    @Test
    void laterProcessExitsIfResponseOfOriginalIsTrimmed() throws IOException {
        original.start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "a");
        original.host().pause();
        ConsensusNode copy = startOther();
        // The copy's own record completes its waiting read, which would otherwise deliver the response.
        log.hold(record -> true);
        copy.propose(new byte[] {'x'}, Priority.NORMAL, reason -> {});
        simulation.runFor(Duration.ofMillis(100));
        other.pause();
        log.release();
        simulation.runFor(Duration.ofSeconds(1));
        original.host().resume();
        simulation.runFor(Duration.ofSeconds(5));
        cluster.proposeAndAwait(cluster.awaitLeader(), "b");
        original.node().compact(original.machine().persist());
        simulation.runFor(Duration.ofSeconds(5));

        other.resume();
        simulation.runFor(Duration.ofSeconds(10));

        assertThat(other.fatalReason()).contains("another process is already running as member 1");
        cluster.proposeAndAwait(original, "c");
    }

    private ConsensusNode startOther() throws IOException {
        return startOther(List.of(SimCluster.change(MemberChange.Kind.ADD_VOTER, 1)));
    }

    private ConsensusNode startOther(List<MemberChange> founders) throws IOException {
        other.expectFatal();
        other.disk().createDirectories(SimMember.DIRECTORY);
        ConsensusNode node = engine.open(
                engine.configSpec().read(Map.of()),
                new ConsensusContext(
                        other,
                        SimMember.DIRECTORY,
                        new MemberIdentity(0xc1, 1),
                        new Bootstrap(founders),
                        new RecordingMachine(new RecordingMachine.Durable()),
                        new SimNetwork(simulation).connect(1)));
        node.start();
        simulation.runFor(Duration.ofSeconds(2));
        return node;
    }
}
