package dev.quoin.testkit.consensus;

import static dev.quoin.testkit.consensus.EngineCases.other;
import static dev.quoin.testkit.consensus.EngineCases.writeAndCompact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusCapability;
import dev.quoin.testkit.host.SimSealing;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests that members catch up from a snapshot after downtime. */
public interface CatchUpCases extends EngineCases {
    @Test
    default void aMemberThatMissedTheLogCatchesUpBySnapshot() {
        for (int seed = 0; seed < 5; seed++) {
            SimCluster cluster = started(seed, 3);
            SimMember leader = cluster.awaitLeader();
            SimMember late = other(cluster, leader);
            late.crash();
            writeAndCompact(cluster, leader, 300);
            assertThat(leader.node().status().firstIndex()).isGreaterThan(50);
            late.start();
            cluster.awaitAgreement();
            assertThat(SimCluster.commandsOf(late)).hasSize(315);
            cluster.proposeAndAwait(leader, "next");
            cluster.awaitAgreement();
            late.crash();
            late.start();
            cluster.awaitAgreement();
            assertThat(SimCluster.commandsOf(late)).hasSize(316);
        }
    }

    @Test
    default void aCrashWhileASnapshotArrivesDoesNoHarm() {
        for (int seed = 0; seed < 40; seed++) {
            SimCluster cluster = started(seed, 3);
            SimMember leader = cluster.awaitLeader();
            SimMember late = other(cluster, leader);
            late.crash();
            writeAndCompact(cluster, leader, 300);
            late.host().disk().setMaxSyncNanos(2_000_000);
            if (seed % 2 == 1 && !engine().offers(ConsensusCapability.LOG_ELSEWHERE)) {
                // Turning encryption on rewrites the log, so the crashes also interrupt that rewrite.
                late.host().disk().setSealing(new SimSealing(new SplittableRandom(seed), true, "key"));
            }
            for (int i = 0; i < 4; i++) {
                late.start();
                cluster.simulation().runFor(Duration.ofMillis(100 + (seed * 13L + i * 7L) % 120));
                late.crash();
            }
            late.start();
            cluster.awaitAgreement();
            assertThat(SimCluster.commandsOf(late)).as("seed %d", seed).hasSize(315);
        }
    }

    @Test
    default void memberRestartsAfterCrashWhileItsLogWasSlow() {
        SimCluster cluster = started(3, 3);
        cluster.network().orderByDeparture();
        SimMember leader = cluster.awaitLeader();
        SimMember slow = other(cluster, leader);
        slow.machine().runAheadOfLog();
        slow.stop();
        slow.start();
        cluster.proposeAndAwait(leader, "a");
        cluster.awaitAgreement();
        slow.host()
                .disk()
                .stallSyncsUntil(
                        cluster.simulation().now() + Duration.ofSeconds(10).toNanos());
        cluster.proposeAndAwait(leader, "b");
        cluster.proposeAndAwait(leader, "c");
        cluster.simulation().runFor(Duration.ofSeconds(1));
        slow.machine().persist();
        slow.crash();
        slow.host().disk().stallSyncsUntil(0);
        slow.start();
        cluster.proposeAndAwait(leader, "d");
        cluster.awaitAgreement();

        assertThat(SimCluster.commandsOf(slow)).containsExactly("a", "b", "c", "d");
    }
}
