package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests in virtual time when the followers apply a write that they have not proposed. */
class CommitDelayTest {
    private static final Duration LINK = Duration.ofNanos(50_000);
    private static final Duration DELAY = Duration.ofMillis(2);

    private final SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of(), 3);
    private SimMember leader;
    private int writes;

    @BeforeEach
    void start() {
        cluster.network().setDelay(LINK, LINK);
        cluster.startAll();
        cluster.awaitKnownLeader();
        leader = cluster.awaitLeader();
        cluster.members().forEach(member -> member.host().disk().setMaxSyncNanos(0));
        cluster.simulation().runFor(Duration.ofSeconds(1));
    }

    @Test
    void followersApplyWithoutDelayUnderLightLoad() {
        for (int i = 0; i < 50; i++) {
            assertThat(lagOfFollowers(write())).isLessThan(DELAY.dividedBy(2));
            cluster.simulation().runFor(Duration.ofMillis(20));
        }
    }

    @Test
    void commitWaitsForNextEntriesUnderHeavyLoad() {
        assertThat(lagOfFollowers(burst())).isBetween(DELAY, DELAY.multipliedBy(2));
    }

    @Test
    void firstWriteAfterPauseIsNotDelayed() {
        burst();
        cluster.simulation().runFor(Duration.ofMillis(100));

        assertThat(lagOfFollowers(write())).isLessThan(DELAY.dividedBy(2));
    }

    /** Writes as a client that waits for each response, and returns the last command. */
    private String burst() {
        for (int i = 0; i < 30; i++) {
            write();
        }
        return write();
    }

    /** Proposes a new command, and returns it as soon as the leader has applied it. */
    private String write() {
        String command = "write " + writes++;
        cluster.propose(leader, command);
        cluster.simulation().runUntil("the leader applies", () -> hasApplied(leader, command), SimCluster.PATIENCE);
        return command;
    }

    private Duration lagOfFollowers(String command) {
        long start = cluster.simulation().now();
        cluster.simulation()
                .runUntil(
                        "all members apply",
                        () -> cluster.members().stream().allMatch(member -> hasApplied(member, command)),
                        SimCluster.PATIENCE);
        return Duration.ofNanos(cluster.simulation().now() - start);
    }

    private static boolean hasApplied(SimMember member, String command) {
        return SimCluster.commandsOf(member).contains(command);
    }
}
