package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests, in virtual time, how soon a new cluster elects its first leader. */
class FirstElectionTest {
    private static final long ELECTION_TIMEOUT = Duration.ofSeconds(1).toNanos();

    @Test
    void startsBeforeFullElectionTimeout() {
        assertThat(untilLed("true")).isLessThan(ELECTION_TIMEOUT);
    }

    @Test
    void waitsFullTimeoutIfTickAdvanceIsDisabled() {
        assertThat(untilLed("false")).isGreaterThan(ELECTION_TIMEOUT);
    }

    private static long untilLed(String advance) {
        SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of("initial-election-tick-advance", advance), 3);
        cluster.startAll();
        SimMember any = cluster.awaitLeader();
        return any.host().clock().nanoTime();
    }
}
