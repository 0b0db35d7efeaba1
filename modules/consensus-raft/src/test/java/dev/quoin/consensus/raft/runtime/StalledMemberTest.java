package dev.quoin.consensus.raft.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.testkit.consensus.Answer;
import dev.quoin.testkit.consensus.SimCluster;
import dev.quoin.testkit.consensus.SimMember;
import dev.quoin.testkit.host.DiskOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests, in virtual time, members whose log thread or apply thread has pending work but makes no progress. */
class StalledMemberTest {
    private static final Duration HANG = Duration.ofSeconds(40);
    private static final Duration FAILOVER = Duration.ofSeconds(3);

    /** Twenty of these exceed the write window. */
    private static final String LARGE = "x".repeat(10 << 10);

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void leaderWithHungLogTransfersLeadershipWithoutLosingForwardedWrites(int size) {
        SimCluster cluster = started(1, size);
        SimMember leader = cluster.awaitLeader();
        SimMember follower = followers(cluster).getFirst();
        Delays.blockEach(leader, DiskOperation.SYNC, () -> HANG);

        writeWhileReading(cluster, follower);

        assertThat(hasOtherLeader(cluster, leader)).isTrue();
        assertThat(leader.node().trouble()).contains("writes to the log make no progress");
        assertThat(stalled(leader, "log")).isTrue();
        leader.host().disk().heal();
        cluster.awaitAgreement();
        cluster.simulation().runUntil("recovery", () -> leader.node().trouble().isEmpty(), FAILOVER);
        assertThat(stalled(leader, "log")).isFalse();
    }

    @Test
    void leaderWithHungApplyLetsWritesPassAndTransfersLeadership() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember follower = followers(cluster).getFirst();
        Delays.blockApplyAt(leader, "hang", HANG);
        cluster.proposeAndAwait(follower, "hang");

        writeWhileReading(cluster, follower);

        cluster.simulation().runUntil("another leader", () -> hasOtherLeader(cluster, leader), Duration.ofSeconds(6));
        assertThat(stalled(leader, "apply")).isTrue();
        cluster.awaitAgreement();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void stateMachineChoosesTheSuccessor(int index) {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        SimMember preferred = followers(cluster).get(index);
        leader.machine().preferSuccessor(preferred.id());
        Delays.blockApplyAt(leader, "hang", HANG);

        cluster.proposeAndAwait(preferred, "hang");

        cluster.simulation().runUntil("the preferred member leads", preferred::leads, Duration.ofSeconds(8));
    }

    @Test
    void stalledLeaderSkipsStalledFollowers() {
        for (int seed = 0; seed < 4; seed++) {
            SimCluster cluster = started(seed, 3);
            SimMember healthy = followers(cluster).get(seed % 2);
            cluster.awaitLeader()
                    .machine()
                    .preferSuccessor(followers(cluster).get(1 - seed % 2).id());
            cluster.members().stream()
                    .filter(member -> member != healthy)
                    .forEach(member -> Delays.blockApplyAt(member, "hang", HANG));
            long term = term(cluster);

            cluster.proposeAndAwait(healthy, "hang");

            cluster.simulation().runUntil("the healthy member leads", healthy::leads, Duration.ofSeconds(8));
            assertThat(term(cluster)).isEqualTo(term + 1);
        }
    }

    @Test
    void stalledFollowerDeclinesTransferAndLetsOthersCampaign() {
        for (int seed = 0; seed < 5; seed++) {
            SimCluster cluster = started(seed, 3);
            SimMember leader = cluster.awaitLeader();
            SimMember stalled = followers(cluster).getFirst();
            Delays.blockApplyAt(stalled, "hang", HANG);
            cluster.proposeAndAwait(leader, "hang");
            cluster.simulation().runFor(Duration.ofSeconds(6));

            Answer<Void> transfer = new Answer<>();
            leader.node().transferLeader(stalled.id(), transfer);
            cluster.simulation().runUntil("the transfer ends", transfer::isAnswered, FAILOVER);
            assertThat(transfer.failure()).isEqualTo(Reason.BAD_TRANSFEREE);

            long term = term(cluster);
            leader.kill();
            assertThat(cluster.awaitLeader()).isNotSameAs(stalled);
            assertThat(term(cluster)).isEqualTo(term + 1);
        }
    }

    @Test
    void membersThatAllPauseInApplyKeepTheirLeader() {
        SimCluster cluster = started(1, 3);
        cluster.members().forEach(member -> Delays.blockApplyAt(member, "long", HANG));
        long term = term(cluster);

        cluster.propose(cluster.awaitLeader(), "long");
        cluster.simulation().runFor(HANG.multipliedBy(2));

        assertThat(term(cluster)).isEqualTo(term);
        assertThat(cluster.leaders()).hasSize(1);
    }

    @Test
    void membersThatAreAllStalledStillElectLeader() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        cluster.members().forEach(member -> Delays.blockApplyAt(member, "long", HANG));
        cluster.propose(leader, "long");
        cluster.simulation().runFor(Duration.ofSeconds(6));

        leader.kill();

        cluster.simulation().runUntil("another leader", () -> hasOtherLeader(cluster, leader), Duration.ofSeconds(20));
    }

    @Test
    void leaderWhoseStateMachineReportsProgressKeepsLeading() {
        SimCluster cluster = started(1, 3);
        SimMember leader = cluster.awaitLeader();
        Delays.blockApplyAt(leader, "long", HANG);
        cluster.propose(leader, "long");

        for (int second = 0; second < HANG.toSeconds(); second++) {
            cluster.simulation().runFor(Duration.ofSeconds(1));
            leader.machine().makeProgress();
            assertThat(leader.leads()).isTrue();
            assertThat(leader.node().trouble()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    @Tag("full")
    void leadershipDoesNotCircleAmongEquallySlowDisks(int seed) {
        SimCluster cluster = started(seed, 3);
        // Allow reordering. On an ordered simulated link, heartbeat responses would queue behind a response that is
        // waiting for a disk sync.
        cluster.network().setReordering(true);
        RandomGenerator random = cluster.simulation().random("syncs");
        for (SimMember member : cluster.members()) {
            Delays.blockEach(member, DiskOperation.SYNC, () -> Duration.ofMillis(random.nextLong(2000)));
        }
        write(cluster, 60);
        long term = term(cluster);

        write(cluster, 600);

        assertThat(term(cluster)).isEqualTo(term);
        assertThat(cluster.leaders()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void leaderThatCannotBeReplacedKeepsLeadingAndReportsTheStall(int size) {
        SimCluster cluster = started(1, size);
        SimMember leader = cluster.awaitLeader();
        Delays.blockEach(leader, DiskOperation.SYNC, () -> HANG);

        cluster.propose(leader, "waits");
        cluster.simulation().runFor(Duration.ofSeconds(20));

        assertThat(leader.leads()).isTrue();
        assertThat(stalled(leader, "log")).isTrue();
    }

    @Test
    void slowReadsForLaggingFollowerDoNotDelayHeartbeats() {
        SimCluster cluster = new SimCluster(1, new RaftProvider(), Map.of("cache-bytes", "32KiB"), 3);
        cluster.startAll();
        SimMember leader = cluster.awaitLeader();
        SimMember lagging = followers(cluster).getFirst();
        lagging.stop();
        for (int i = 0; i < 10; i++) {
            cluster.proposeAndAwait(leader, i + LARGE);
        }
        long term = term(cluster);
        Delays.blockEach(leader, DiskOperation.READ, () -> Duration.ofSeconds(4));

        lagging.start();
        cluster.awaitAgreement();

        assertThat(term(cluster)).isEqualTo(term);
    }

    private static void writeWhileReading(SimCluster cluster, SimMember member) {
        int expected = member.machine().commands().size() + 40;
        for (int i = 0; i < 40; i++) {
            member.node().readIndex(new Answer<>());
            cluster.propose(member, i + LARGE);
            cluster.simulation().runFor(Duration.ofMillis(5));
        }
        for (int i = 0; i < 15; i++) {
            member.node().readIndex(new Answer<>());
            cluster.simulation().runFor(Duration.ofMillis(100));
        }
        assertThat(member.machine().commands().size()).isEqualTo(expected);
    }

    private static void write(SimCluster cluster, int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            cluster.propose(cluster.member(i % 3 + 1), "c");
            cluster.simulation().runFor(Duration.ofMillis(500));
        }
    }

    private static SimCluster started(long seed, int size) {
        SimCluster cluster = new SimCluster(seed, new RaftProvider(), Map.of(), size);
        cluster.startAll();
        cluster.awaitKnownLeader();
        cluster.awaitAgreement();
        return cluster;
    }

    private static List<SimMember> followers(SimCluster cluster) {
        return cluster.members().stream().filter(member -> !member.leads()).toList();
    }

    private static boolean hasOtherLeader(SimCluster cluster, SimMember former) {
        return cluster.leaders().stream().anyMatch(member -> member != former);
    }

    private static long term(SimCluster cluster) {
        return cluster.members().stream()
                .filter(SimMember::isRunning)
                .mapToLong(member -> member.node().status().term())
                .max()
                .orElseThrow();
    }

    private static boolean stalled(SimMember member, String cause) {
        return member.host().meters().value("quoin_member_stalled{cause=\"" + cause + "\"}") == 1;
    }
}
