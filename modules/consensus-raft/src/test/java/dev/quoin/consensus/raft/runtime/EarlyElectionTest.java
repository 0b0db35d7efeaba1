package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests, in virtual time, elections that follow the transport's report that the leader has exited. */
class EarlyElectionTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void replacesExitedLeaderInOneTermBeforeTheTimeout(int size) {
        for (int seed = 0; seed < 10; seed++) {
            SimCluster cluster = started(seed, size);
            SimMember leader = cluster.awaitLeader();
            long term = leader.node().status().term();
            // Only some followers get this entry.
            cluster.propose(leader, "a");
            cluster.simulation().runFor(Duration.ofMillis(1));
            leader.kill();
            cluster.members().forEach(member -> cluster.network().reportExit(leader.id(), member.id()));
            cluster.simulation().runFor(Duration.ofMillis(250));

            assertThat(cluster.leaders()).as("seed %d", seed).hasSize(1);
            assertThat(cluster.awaitLeader().node().status().term()).isEqualTo(term + 1);
        }
    }

    @Test
    void followerWithFlappingLinkKeepsItsLeader() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember follower = cluster.member(leader.id() % 3 + 1);
        List<String> leaders = List.copyOf(follower.machine().leaders());
        for (int i = 0; i < 20; i++) {
            cluster.network().isolate(follower.id(), List.of(leader.id()));
            cluster.network().reportExit(leader.id(), follower.id());
            cluster.simulation().runFor(Duration.ofMillis(500));
            cluster.network().mend();
            cluster.simulation().runFor(Duration.ofMillis(200));
        }

        assertThat(follower.machine().leaders()).isEqualTo(leaders);
    }

    private static SimCluster started(long seed, int size) {
        SimCluster cluster = new SimCluster(seed, new RaftProvider(), Map.of(), size);
        cluster.startAll();
        cluster.awaitKnownLeader();
        cluster.awaitAgreement();
        return cluster;
    }
}
