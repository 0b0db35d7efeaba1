package dev.quoin.consensus.sharedlog.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.api.consensus.MemberChange.Kind;
import dev.quoin.api.consensus.Membership;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.Simulation;
import dev.quoin.testkit.log.SimulatedLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests learners of a single voter. */
class LearnerTest {
    @Test
    void learnerReportsNoLeaderWhileAllVotersAreDown() {
        Simulation simulation = new Simulation(1);
        SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
        SimCluster cluster = new SimCluster(simulation, log.under(new SharedLogEngineProvider()), Map.of(), 1);
        cluster.startAll();
        SimMember voter = cluster.awaitLeader();
        Answer<Membership> added = new Answer<>();
        voter.node().change(SimCluster.change(Kind.ADD_LEARNER, 2), added);
        simulation.runUntil("the learner is added", added::isAnswered, SimCluster.PATIENCE);
        SimMember learner = cluster.join(2);
        learner.start();
        simulation.runFor(Duration.ofSeconds(20));
        assertThat(learner.node().status().leaderId()).isEqualTo(voter.id());

        voter.kill();
        simulation.runUntil("no leader", () -> learner.node().status().leaderId() == 0, SimCluster.PATIENCE);

        voter.start();
        simulation.runUntil("a leader", () -> learner.node().status().leaderId() == voter.id(), SimCluster.PATIENCE);
    }

    @Test
    void learnerSendsSnapshotToTheOnlyVoter() {
        Simulation simulation = new Simulation(1);
        SimulatedLog log = SimulatedLog.apart(simulation, Duration.ZERO);
        SimCluster cluster = new SimCluster(
                simulation, log.under(new SharedLogEngineProvider()), Map.of("snapshot-catchup-entries", "1"), 1);
        cluster.startAll();
        SimMember founder = cluster.awaitLeader();
        founder.node().change(SimCluster.change(Kind.ADD_LEARNER, 2), new Answer<>());
        cluster.join(2).start();
        for (int i = 0; i < 3; i++) {
            cluster.proposeAndAwait(founder, "a" + i);
            cluster.awaitAgreement();
            cluster.members()
                    .forEach(member -> member.node().compact(member.machine().persist()));
            simulation.runFor(Duration.ofSeconds(5));
        }
        for (MemberChange change : List.of(SimCluster.change(Kind.ADD_VOTER, 3), SimCluster.change(Kind.REMOVE, 1))) {
            founder.node().change(change, new Answer<>());
            simulation.runFor(Duration.ofSeconds(1));
        }
        founder.kill();

        SimMember voter = cluster.join(3);
        voter.start();

        simulation.runUntil("the new voter leads", voter::leads, SimCluster.PATIENCE);
        assertThat(SimCluster.commandsOf(voter)).containsExactly("a0", "a1", "a2");
    }
}
