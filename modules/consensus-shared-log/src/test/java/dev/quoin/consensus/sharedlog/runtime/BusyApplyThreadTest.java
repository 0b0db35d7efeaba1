package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Priority;
import dev.quoin.consensus.sharedlog.record.LogRecord;
import dev.quoin.consensus.sharedlog.record.RecordKind;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a member whose apply thread is busy for a long time, as during a large deletion. */
class BusyApplyThreadTest {
    private static final int MORE_THAN_AN_INBOX = 2000;

    private final Simulation simulation = new Simulation(1);
    private final SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
    private final SimCluster cluster = new SimCluster(
            simulation, log.under(new SharedLogEngineProvider()), Map.of("max-waiting-bytes", "1MiB"), 1);

    private SimMember started() {
        cluster.startAll();
        SimMember member = cluster.awaitLeader();
        cluster.proposeAndAwait(member, "a");
        return member;
    }

    @Test
    void limitsUnappliedCommandsByTheConfiguredSize() {
        SimMember member = started();
        Runnable resume = member.host().suspend("shared-log-apply"::equals);
        String command = "v".repeat(100_000);
        int accepted = 0;
        for (int i = 0; i < 100; i++) {
            accepted += cluster.propose(member, command).accepted() ? 1 : 0;
            simulation.runFor(Duration.ofMillis(10));
        }
        assertThat(accepted).isBetween(10, 14);
        resume.run();
        int expected = 1 + accepted;
        simulation.runUntil(
                "all accepted commands are applied",
                () -> SimCluster.commandsOf(member).size() == expected,
                SimCluster.PATIENCE);
    }

    @Test
    void keepsReadingIfAReadCompletesWhileTheApplyInboxIsFull() {
        SimMember member = started();
        Runnable resume = member.host().suspend("shared-log-apply"::equals);
        long durable = member.machine().persist();
        for (int i = 0; i < MORE_THAN_AN_INBOX; i++) {
            member.node().compact(durable);
        }
        cluster.propose(member, "b");
        simulation.runFor(Duration.ofSeconds(1));
        resume.run();
        cluster.proposeAndAwait(member, "c", "d");
        assertThat(SimCluster.commandsOf(member)).containsExactly("a", "b", "c", "d");
    }

    @Test
    void followerThatStopsApplyingReportsNoLeaderUntilItResumes() {
        SimCluster three = new SimCluster(simulation, log.under(new SharedLogEngineProvider()), Map.of(), 3);
        three.startAll();
        SimMember leader = three.awaitLeader();
        simulation.runFor(Duration.ofSeconds(5));
        SimMember follower = three.members().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
        Runnable resume = follower.host().suspend("shared-log-apply"::equals);

        simulation.runFor(Duration.ofSeconds(6));
        assertThat(follower.node().status().leaderId()).isZero();
        assertThat(follower.node().trouble()).contains("stopped applying");

        resume.run();
        simulation.runFor(Duration.ofSeconds(1));
        assertThat(follower.node().status().leaderId()).isNotZero();
        assertThat(follower.node().trouble()).isEmpty();
        assertThat(leader.leads()).isTrue();
    }

    @Test
    void leaderThatCannotApplyItsNewClaimIsReplaced() {
        SimCluster three = new SimCluster(simulation, log.under(new SharedLogEngineProvider()), Map.of(), 3);
        three.startAll();
        SimMember leader = three.awaitLeader();
        three.proposeAndAwait(leader, "a");
        leader.host().suspend("shared-log-apply"::equals);
        // After a timeout of its own decision, a leader claims a new term.
        log.hold(record -> LogRecord.decode(record, 1).kind() == RecordKind.COMMAND);
        leader.node().propose(new byte[] {'b'}, Priority.URGENT, reason -> {});

        simulation.runFor(Duration.ofSeconds(15));

        assertThat(three.members()).anyMatch(member -> member != leader && member.leads());
    }

    @Test
    void leaderThatStopsApplyingIsReplacedAndCatchesUp() {
        SimCluster three = new SimCluster(
                simulation, log.under(new SharedLogEngineProvider()), Map.of("snapshot-catchup-entries", "1"), 3);
        three.startAll();
        SimMember leader = three.awaitLeader();
        three.proposeAndAwait(leader, "a");
        Runnable resume = leader.host().suspend("shared-log-apply"::equals);

        simulation.runFor(Duration.ofSeconds(15));

        assertThat(three.members()).anyMatch(member -> member != leader && member.leads());

        List<SimMember> others =
                three.members().stream().filter(member -> member != leader).toList();
        three.proposeAndAwait(others.getFirst(), "b", "c");
        others.forEach(member -> member.node().compact(member.machine().persist()));
        simulation.runFor(Duration.ofSeconds(5));
        resume.run();
        simulation.runUntil(
                "the former leader catches up",
                () -> SimCluster.commandsOf(leader).size() == 3,
                SimCluster.PATIENCE);
    }
}
