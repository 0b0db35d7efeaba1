package dev.quoin.testkit.consensus;

import static dev.quoin.testkit.consensus.EngineCases.other;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.peer.ClusterException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests leader failure and leadership transfer. */
public interface LeadershipCases extends EngineCases {
    @Test
    default void theLossOfTheLeaderCostsOneElectionAndNothingElse() {
        for (int seed = 0; seed < 10; seed++) {
            SimCluster cluster = started(seed, 3);
            SimMember first = cluster.awaitLeader();
            cluster.proposeAndAwait(first, "before");
            first.crash();
            long lost = cluster.simulation().now();
            SimMember second = cluster.awaitLeader();
            assertThat(cluster.simulation().now() - lost)
                    .as("seed %d", seed)
                    .isLessThan(Duration.ofSeconds(6).toNanos());
            cluster.proposeAndAwait(second, "after");
            first.start();
            cluster.awaitAgreement();
            assertThat(SimCluster.commandsOf(first)).containsExactly("before", "after");
        }
    }

    @Test
    default void leadershipCanBeHandedOver() {
        onlyWith(ConsensusCapability.LEADER_TRANSFER);
        SimCluster cluster = started(5, 3);
        SimMember first = cluster.awaitLeader();
        SimMember next = other(cluster, first);
        Answer<Void> answer = new Answer<>();
        first.node().transferLeader(next.id(), answer);
        cluster.simulation().runUntil("handover", answer::isAnswered, SimCluster.PATIENCE);
        assertThat(answer.failure()).isNull();
        assertThat(cluster.awaitLeader()).isSameAs(next);
        cluster.proposeAndAwait(next, "x");
    }

    @Test
    default void aHandoverToADeadMemberFailsAndTheLeaderGoesOn() {
        onlyWith(ConsensusCapability.LEADER_TRANSFER);
        SimCluster cluster = started(6, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember dead = other(cluster, leader);
        dead.crash();
        Answer<Void> answer = new Answer<>();
        leader.node().transferLeader(dead.id(), answer);
        cluster.simulation().runUntil("failure", answer::isAnswered, SimCluster.PATIENCE);
        assertThat(answer.failure()).isEqualTo(Reason.BAD_TRANSFEREE);
        cluster.proposeAndAwait(leader, "x");
    }

    @Test
    default void boundCommandIsNotCommittedInLaterTerm() {
        SimCluster cluster = started(7, 3);
        SimMember first = cluster.awaitLeader();
        SimMember follower = other(cluster, first);
        List<Boolean> reports = new ArrayList<>();
        // The proposal reaches the first leader long after another member has replaced it.
        cluster.network().setReordering(true);
        cluster.network().setLatency(Duration.ofSeconds(30));
        follower.node().propose("late".getBytes(UTF_8), Priority.NORMAL, new ConsensusNode.DropListener() {
            @Override
            public void dropped(Reason reason) {
                reports.add(true);
            }

            @Override
            public void sent(long term, boolean bound) {
                reports.add(bound);
            }
        });
        cluster.simulation().runFor(Duration.ofMillis(20));
        cluster.network().setLatency(Duration.ZERO);
        cluster.network()
                .isolate(
                        first.id(),
                        cluster.members().stream().map(SimMember::id).toList());
        cluster.simulation().runFor(Duration.ofSeconds(10));
        boolean isLost =
                reports.contains(true) && !SimCluster.commandsOf(follower).contains("late");
        assertThat(follower.node().isIsolated())
                .as("a member of the majority is not isolated")
                .isFalse();
        cluster.network().heal();
        cluster.simulation().runFor(Duration.ofSeconds(30));

        assertThat(reports).hasSizeBetween(follower.node().reportsTerms() ? 1 : 0, 2);
        assertThat(isLost && SimCluster.commandsOf(follower).contains("late"))
                .as("a command was committed after the term to which it was bound")
                .isFalse();
    }
}
