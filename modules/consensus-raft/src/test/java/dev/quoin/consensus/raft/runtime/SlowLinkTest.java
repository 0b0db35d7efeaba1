package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the response to the first attempt of a read request is still accepted after the request has been retried.
 * The retry happens after 500 ms.
 */
class SlowLinkTest {
    @ParameterizedTest
    @CsvSource({"5,350,350", "3,700,100", "5,700,100"})
    void everyMemberServesLinearizableReads(int size, int roundTripMillis, int heartbeatMillis) {
        SimCluster cluster = new SimCluster(
                1,
                new RaftProvider(),
                Map.of("heartbeat-interval", Integer.toString(heartbeatMillis), "election-timeout", "3500"),
                size);
        Duration oneWay = Duration.ofMillis(roundTripMillis / 2);
        cluster.network().setDelay(oneWay, oneWay);
        cluster.startAll();
        cluster.awaitKnownLeader();

        for (SimMember member : cluster.members()) {
            for (int i = 0; i < 5; i++) {
                Answer<Long> read = new Answer<>();
                member.node().readBarrier(read);
                cluster.simulation().runUntil("the read ends", read::isAnswered, SimCluster.PATIENCE);
                assertThat(read.failure()).as("member %d", member.id()).isNull();
            }
        }
    }
}
