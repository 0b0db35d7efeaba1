package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.Priority;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that proposals are refused while the apply backlog exceeds its limit, and that accepted ones are not lost. */
class ApplyGapTest {
    @Test
    void refusesWhileApplyingLagsTooFarBehind() {
        assertThat(takenDuringTheApplyOf(100, "5", Priority.NORMAL)).isFalse();
        assertThat(takenDuringTheApplyOf(100, "1000", Priority.NORMAL)).isTrue();
    }

    @Test
    void urgentProposalsTolerateTwiceTheApplyGap() {
        assertThat(takenDuringTheApplyOf(100, "70", Priority.NORMAL)).isFalse();
        assertThat(takenDuringTheApplyOf(100, "70", Priority.URGENT)).isTrue();
        assertThat(takenDuringTheApplyOf(100, "5", Priority.URGENT)).isFalse();
    }

    @Test
    void acceptsByDefaultAfterTwoSecondsOfFullLoad() {
        assertThat(takenDuringTheApplyOf(40_000, Map.of("max-proposals", "65536"), Priority.NORMAL))
                .isTrue();
    }

    @Test
    void refusesByDefaultOnceALargeBacklogWaitsForSeconds() {
        SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of("max-proposals", "65536"), 3);
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        SimMember follower = cluster.member(leader.id() % 3 + 1);
        Runnable resume = follower.host().suspend(role -> role.contains("apply"));
        for (int i = 0; i < 30_000; i++) {
            assertThat(cluster.propose(leader, "c" + i).accepted()).isTrue();
        }

        cluster.simulation().runFor(Duration.ofSeconds(2));
        assertThat(cluster.propose(follower, "early").accepted()).isTrue();
        cluster.simulation().runFor(Duration.ofSeconds(2));
        assertThat(cluster.propose(follower, "late").accepted()).isFalse();
        resume.run();
        cluster.awaitAgreement();
        cluster.simulation().runFor(Duration.ofSeconds(1));
        assertThat(cluster.propose(follower, "afterwards").accepted()).isTrue();
    }

    private static boolean takenDuringTheApplyOf(int entries, String gap, Priority priority) {
        return takenDuringTheApplyOf(entries, Map.of("max-apply-gap", gap), priority);
    }

    /** Returns true if the member accepts a proposal while it applies the first entry of a committed batch. */
    private static boolean takenDuringTheApplyOf(int entries, Map<String, String> config, Priority priority) {
        SimCluster cluster = new SimCluster(1, new RaftProvider(), config, 1);
        cluster.startAll();
        SimMember member = cluster.awaitLeader();
        List<Boolean> taken = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        member.machine().onCommand(command -> {
            if (command.equals("c0")) {
                taken.add(cluster.propose(member, "meanwhile", priority).accepted());
            }
        });
        for (int i = 0; i < entries; i++) {
            assertThat(cluster.propose(member, "c" + i).accepted()).isTrue();
            expected.add("c" + i);
        }
        cluster.simulation().runUntilIdle();
        assertThat(cluster.propose(member, "afterwards").accepted()).isTrue();
        cluster.simulation().runUntilIdle();
        if (taken.getFirst()) {
            expected.add("meanwhile");
        }
        expected.add("afterwards");
        assertThat(SimCluster.commandsOf(member)).isEqualTo(expected);
        return taken.getFirst();
    }
}
