package dev.quoin.testkit.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quoin.testkit.rule.Rule;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how an engine uses {@link dev.quoin.api.consensus.StateMachine#restoreId}. */
public interface RestoreCases extends EngineCases {
    @Test
    @Rule("An engine must combine states whose restore IDs are equal or 0 (rule 23).")
    default void combinesEqualAndUnknownRestoreIds() {
        for (long[] ids : new long[][] {{7, 7, 7}, {7, 7, 0}, {0, 0, 7}}) {
            SimCluster cluster = startedWithoutThirdMember(ids);
            cluster.member(3).start();
            cluster.awaitAgreement();
            assertThat(SimCluster.commandsOf(cluster.member(3))).containsExactly("before");
        }
    }

    @Test
    @Rule("An engine that refuses another restore must apply no command to it, and keep the others running (rule 23).")
    default void refusingAnotherRestoreAffectsOnlyThatMember() {
        SimCluster cluster = startedWithoutThirdMember(7, 7, 8);
        SimMember stranger = cluster.member(3);
        stranger.host().expectFatal();
        boolean refusedAtOpen = catchThrowable(stranger::start) != null;
        cluster.simulation().runFor(Duration.ofSeconds(10));
        cluster.proposeAndAwait(cluster.awaitLeader(), "after");
        cluster.simulation().runFor(Duration.ofSeconds(10));
        List<String> applied = SimCluster.commandsOf(stranger);
        assumeTrue(
                refusedAtOpen || stranger.host().fatalReason() != null || applied.isEmpty(),
                "the engine does not compare restore IDs, which is optional");
        assertThat(applied).isEmpty();
    }

    private SimCluster startedWithoutThirdMember(long... restoreIds) {
        SimCluster cluster = engine().cluster(1, 3);
        cluster.members().forEach(member -> member.machine().restoreId(restoreIds[(int) member.id() - 1]));
        cluster.member(1).start();
        cluster.member(2).start();
        cluster.proposeAndAwait(cluster.awaitLeader(), "before");
        return cluster;
    }
}
