package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests in virtual time that a full volume stops writes only if no majority has space. */
class FullMemberTest {
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    /** Less than the free space that the log reserves. */
    private static final long FULL = 1 << 20;

    private static final long LOW = 12 << 20;

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT).start();

    @Test
    void fullLeaderHandsOverAndWritesContinue() {
        Machine full = cluster.leader();
        leaveFree(full, FULL);

        assertThat(cluster.leader()).isNotSameAs(full);
        assertWritable();
        assertThat(full.metric("quoin_volume_full")).isEqualTo(1);
    }

    @Test
    void fullMajorityStopsWritesUntilOneMemberHasSpace() {
        List<Machine> followers = cluster.followers();
        followers.forEach(follower -> leaveFree(follower, FULL));
        assertAlarm();

        leaveFree(followers.getFirst(), 1L << 40);
        assertWritable();
    }

    @Test
    void firstFullMemberStopsWritesIfOthersAreAboutToFollow() {
        cluster.followers().forEach(follower -> leaveFree(follower, LOW));
        assertWritable();

        leaveFree(cluster.leader(), FULL);
        assertAlarm();
    }

    @Test
    void leaderClearsAlarmOfMemberThatIsDown() {
        Machine full = cluster.followers().getFirst();
        Machine other = cluster.followers().getLast();
        other.kill();
        leaveFree(full, FULL);
        assertAlarm();

        full.kill();
        other.restart();
        cluster.run(SETTLE);
        assertWritable();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 12, 20, 33})
    void fullFollowerRaisesNoAlarmAfterPartition(int seconds) {
        Machine leader = cluster.leader();
        Machine full = cluster.followers().getFirst();
        leaveFree(full, FULL);
        cluster.network.isolate(
                full.id(), List.of(leader.id(), cluster.followers().getLast().id()));
        cluster.run(Duration.ofSeconds(seconds));
        long index = leader.status().commitIndex();

        cluster.network.mend();
        cluster.run(SETTLE);
        assertThat(leader.status().commitIndex()).as("no alarm is in the log").isEqualTo(index);
        assertWritable();
    }

    @Test
    void fullLearnerRaisesNoAlarm() {
        cluster.run(SETTLE);
        Machine voter = cluster.followers().getFirst();
        Machine learner = cluster.new Machine("learner", ClusterOptions.DEFAULT);
        cluster.machines.add(learner);
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(learner.url.toString())
                .setIsLearner(true)
                .build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        learner.startEmpty();
        cluster.runUntil("a ready learner", () -> learner.ready);
        voter.kill();

        leaveFree(learner, FULL);
        assertWritable();
        assertThat(learner.metric("quoin_volume_full")).isEqualTo(1);
    }

    @Test
    void memberThatCannotStoreEntriesMovesRequestsAndWatches() {
        Machine full = cluster.followers().getFirst();
        WatchRequest request = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build();
        RecordedCall watch = full.streamRequiringLeader(EtcdMethods.WATCH, request);
        leaveFree(full, FULL);
        assertThat(full.put("key", "value").isOk()).isTrue();
        full.data
                .host
                .disk()
                .stallSyncsUntil(
                        cluster.simulation.now() + SETTLE.plusSeconds(10).toNanos());
        assertWritable();
        cluster.run(SETTLE);

        assertThat(full.put("key", "value").wasUnprocessed()).isTrue();
        assertThat(watch.text()).endsWith("use another member");
        assertThat(full.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance())
                        .isOk())
                .isTrue();

        leaveFree(full, 1L << 40);
        assertThat(full.put("key", "value").isOk()).isTrue();
    }

    @Test
    void othersReportAlarmOfMemberThatIsDown() {
        String series = "etcd_debugging_server_alarms{alarm_type=\"NOSPACE\",server_id=\"0\"}";
        Machine owner = cluster.followers().getFirst();
        AlarmRequest alarm = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(AlarmType.NOSPACE)
                .setMemberID(owner.id())
                .build();
        cluster.leader().call(EtcdMethods.MAINTENANCE_ALARM, alarm).response();
        assertThat(cluster.leader().metric(series)).isZero();

        owner.kill();
        cluster.run(SETTLE);
        assertThat(cluster.leader().metric(series)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void fullOrStalledVoterCountsAsDownAndCanBeRemoved(boolean isFull, boolean asksLeader) {
        cluster.run(SETTLE);
        Machine sick = cluster.followers().getFirst();
        Machine healthy = cluster.followers().getLast();
        Machine asked = asksLeader ? cluster.leader() : healthy;
        if (isFull) {
            leaveFree(sick, FULL);
        } else {
            stall(sick);
        }

        assertThat(addVoter(asked).text()).isEqualTo("etcdserver: unhealthy cluster");
        assertThat(remove(asked, healthy).text()).isEqualTo("etcdserver: unhealthy cluster");
        assertThat(remove(asked, sick).isOk()).isTrue();
        assertWritable();
    }

    @Test
    void voterCountsAgainOnceItHasSpace() {
        Machine full = cluster.followers().getFirst();
        Machine asked = cluster.followers().getLast();
        leaveFree(full, FULL);
        assertThat(addVoter(asked).isOk()).isFalse();

        leaveFree(full, 1L << 40);

        assertThat(addVoter(asked).isOk()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void fullOrStalledLeaderHandsOverByPriority(boolean isFull, int lowIndex) {
        Machine leader = cluster.leader();
        Machine low = cluster.followers().get(lowIndex);
        Machine high = cluster.followers().get(1 - lowIndex);
        low.options = new ClusterOptions(1, true, Duration.ofSeconds(1), 0, 10, false);
        low.restart();
        cluster.run(SETTLE);
        long term = leader.status().term();

        if (isFull) {
            leaveFree(leader, FULL);
        } else {
            stall(leader);
        }

        assertThat(cluster.leader()).isSameAs(high);
        assertThat(high.status().term()).isEqualTo(term + 1);
    }

    @Test
    void repairsBesideFullVoterThatStillStoresEntries() {
        SimulatedCluster repairing =
                new SimulatedCluster(3, new ClusterOptions(1, true, Duration.ofSeconds(1), 3, 100, false)).start();
        Machine full = repairing.followers().getFirst();
        Machine wiped = repairing.followers().getLast();
        long oldId = wiped.id();
        full.data.host.disk().setCapacity(full.data.host.disk().used() + FULL);
        repairing.run(SETTLE);

        wiped.startEmpty();
        repairing.awaitVoters(3);
        assertThat(repairing.leader().status().membership().voters()).doesNotContain(oldId);
    }

    private void stall(Machine machine) {
        machine.data
                .host
                .disk()
                .stallSyncsUntil(cluster.simulation.now() + Duration.ofDays(1).toNanos());
        cluster.followers().getLast().put("key", "value");
        cluster.run(SETTLE);
    }

    private static RecordedCall addVoter(Machine asked) {
        return asked.call(
                EtcdMethods.MEMBER_ADD,
                MemberAddRequest.newBuilder().addPeerURLs("http://new:2380").build());
    }

    private static RecordedCall remove(Machine asked, Machine removed) {
        return asked.call(
                EtcdMethods.MEMBER_REMOVE,
                MemberRemoveRequest.newBuilder().setID(removed.id()).build());
    }

    private void leaveFree(Machine machine, long bytes) {
        machine.data.host.disk().setCapacity(machine.data.host.disk().used() + bytes);
        cluster.run(SETTLE);
    }

    private void assertWritable() {
        assertThat(cluster.leader().put("key", "value").isOk())
                .as("a put succeeds")
                .isTrue();
    }

    private void assertAlarm() {
        assertThat(cluster.leader().put("key", "value").text()).isEqualTo(NO_SPACE);
    }
}
