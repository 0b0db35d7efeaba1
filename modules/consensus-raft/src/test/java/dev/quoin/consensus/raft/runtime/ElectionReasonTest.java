package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests, in virtual time, that a member's metrics report why it started an election. */
class ElectionReasonTest {
    private final SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of(), 3);

    @Test
    void reportsNoKnownLeader() {
        cluster.startAll();
        cluster.awaitLeader();
        assertThat(isTold("no leader is known")).isTrue();
        assertThat(isTold("the leader was not heard of for an election timeout"))
                .isFalse();
    }

    @Test
    void reportsLeaderTimeout() {
        cluster.startAll();
        cluster.awaitLeader().kill();
        cluster.awaitLeader();
        assertThat(isTold("the leader was not heard of for an election timeout"))
                .isTrue();
    }

    @Test
    void reportsLeadershipTransfer() {
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        SimMember next = cluster.members().stream()
                .filter(member -> member != leader)
                .findFirst()
                .orElseThrow();
        leader.node().transferLeader(next.id(), new Completion<>() {
            @Override
            public void done(Void result) {}

            @Override
            public void failed(ClusterException cause) {
                throw new AssertionError(cause);
            }
        });
        cluster.simulation().runUntil("the other one leads", next::leads, SimCluster.PATIENCE);
        assertThat(next.host().meters().has(figure("the leader handed over"))).isTrue();
    }

    private boolean isTold(String reason) {
        return cluster.members().stream()
                .anyMatch(member -> member.host().meters().has(figure(reason)));
    }

    private static String figure(String reason) {
        return "quoin_election_begun_seconds{reason=\"" + reason + "\"}";
    }
}
