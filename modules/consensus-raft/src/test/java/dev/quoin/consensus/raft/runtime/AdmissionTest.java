package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.consensus.ConsensusStatus;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that, while clients read, most writes wait outside the log so that they do not delay reads. */
class AdmissionTest {
    private static final int WRITES = 100;
    private static final String LARGE = "x".repeat((10 << 10) - 3);
    /** The number of writes that fill the default window of 160 KiB. */
    private static final int IN_FLIGHT = 16;

    private SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of(), 3);

    @BeforeEach
    void start() {
        cluster.startAll();
    }

    @Test
    void leaderLimitsInflightWritesUntilReadsStop() {
        SimMember leader = cluster.awaitLeader();
        cluster.network().isolate(leader.id(), List.of(1L, 2L, 3L));
        leader.node().readIndex(new Answer<>());
        List<String> written = write(leader);
        assertThat(inFlight(leader)).isEqualTo(IN_FLIGHT);
        cluster.simulation().runFor(Duration.ofMillis(1100));
        assertThat(inFlight(leader)).isEqualTo(WRITES);
        cluster.network().heal();
        cluster.awaitAgreement();
        assertThat(SimCluster.commandsOf(leader)).isEqualTo(written);
    }

    @ParameterizedTest
    @CsvSource({"0,100", "1,1", "256KiB,26"})
    void writeWindowIsConfigurable(String window, long expected) {
        cluster = new SimCluster(1, new RaftProvider(), Map.of("write-window-bytes", window), 3);
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        cluster.network().isolate(leader.id(), List.of(1L, 2L, 3L));
        leader.node().readIndex(new Answer<>());
        write(leader);
        assertThat(inFlight(leader)).isEqualTo(expected);
    }

    @Test
    void writesOfOtherMembersWaitAtTheLeader() {
        SimMember leader = cluster.awaitLeader();
        SimMember writer = cluster.member(leader.id() % 3 + 1);
        SimMember reader = cluster.member(writer.id() % 3 + 1);
        List<Long> most = new ArrayList<>();
        leader.machine().onCommand(command -> most.add(inFlight(leader)));
        Answer<Long> read = new Answer<>();
        reader.node().readIndex(read);
        cluster.simulation().runUntil("read", read::isAnswered, SimCluster.PATIENCE);
        List<String> written = write(writer);
        cluster.simulation()
                .runUntil("all are written", () -> SimCluster.commandsOf(writer).size() == WRITES, SimCluster.PATIENCE);
        assertThat(SimCluster.commandsOf(writer)).isEqualTo(written);
        assertThat(most).allSatisfy(entries -> assertThat(entries).isLessThanOrEqualTo(IN_FLIGHT));
    }

    @Test
    void failsWaitingWritesOnStop() {
        SimMember leader = cluster.awaitLeader();
        cluster.network().isolate(leader.id(), List.of(1L, 2L, 3L));
        leader.node().readIndex(new Answer<>());
        List<SimCluster.Proposal> proposals = new ArrayList<>();
        for (int i = 0; i < WRITES; i++) {
            proposals.add(cluster.propose(leader, "%03d".formatted(i) + LARGE));
        }
        cluster.simulation().runFor(Duration.ofMillis(1));
        leader.stop();
        assertThat(proposals.subList(IN_FLIGHT, WRITES))
                .extracting(SimCluster.Proposal::dropped)
                .containsOnly("STOPPED");
    }

    private List<String> write(SimMember member) {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < WRITES; i++) {
            written.add("%03d".formatted(i) + LARGE);
            assertThat(cluster.propose(member, written.getLast()).accepted()).isTrue();
        }
        cluster.simulation().runFor(Duration.ofMillis(1));
        return written;
    }

    private static long inFlight(SimMember leader) {
        ConsensusStatus status = leader.node().status();
        return status.lastIndex() - status.appliedIndex();
    }
}
