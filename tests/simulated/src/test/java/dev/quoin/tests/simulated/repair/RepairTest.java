package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.consensus.Membership;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.control.admission.AdmissionRules;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Data;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decisions of automatic repair in virtual time. */
@Tag("full")
@Tag("gate")
class RepairTest {
    private static final int ATTEMPTS = 2;
    private static final ClusterOptions REPAIR = repairWithLearners(2);
    /** Several times as long as a repair takes. */
    private static final Duration LONG = Duration.ofSeconds(30);

    private static final String CORRUPT = "etcdserver: corrupt cluster";

    @Test
    void foundsClusterOnlyWithAllInitialMembers() {
        SimulatedCluster cluster = new SimulatedCluster(3, REPAIR);
        cluster.machines.subList(0, 2).forEach(Machine::startEmpty);
        cluster.run(LONG);
        assertThat(cluster.machines).allMatch(machine -> machine.admission == null);
        cluster.machines.get(2).startEmpty();
        cluster.awaitVoters(3);
        assertThat(cluster.leader().metric(steps("begin"))).isZero();
    }

    @Test
    void foundsClusterWithMajorityIfRepairIsOff() {
        SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
        cluster.machines.subList(0, 2).forEach(Machine::startEmpty);
        assertThat(cluster.leader().put("key", "value").isOk()).isTrue();
        Machine late = cluster.machines.getLast();
        late.startEmpty();
        cluster.awaitVoters(3);

        long id = late.id();
        late.startEmpty();
        cluster.run(LONG);
        assertThat(late.admission).isEqualTo(AdmissionRules.alreadyStarted(id));
    }

    @Test
    void replacesWipedLeaderUnderNewId() throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wiped = cluster.leader();
        long oldId = wiped.id();
        wiped.startEmpty();
        cluster.awaitVoters(3);
        assertThat(wiped.status().membership().voters()).contains(wiped.id()).doesNotContain(oldId);
        assertThat(value(wiped)).isEqualTo("value");
        for (String step : List.of("begin", "remove", "add", "promote")) {
            assertThat(cluster.leader().metric(steps(step))).as(step).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"begin", "remove", "add"})
    void resumesAfterAllMembersCrashAtStep(String step) throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine leader = cluster.leader();
        List<Machine> followers = cluster.followers();
        followers.getFirst().startEmpty();
        cluster.runUntil(step, () -> leader.metric(steps(step)) == 1);
        leader.restart();
        followers.getLast().restart();
        followers.getFirst().startEmpty();
        cluster.awaitVoters(3);
        assertThat(value(followers.getFirst())).isEqualTo("value");
    }

    @Test
    void neitherRepairsNorFoundsWithoutMajority() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine survivor = cluster.leader();
        List<Machine> wiped = cluster.followers();
        Membership before = survivor.status().membership();
        wiped.forEach(Machine::startEmpty);
        cluster.run(LONG);
        assertThat(wiped).allMatch(machine -> machine.admission == null);

        survivor.kill();
        wiped.forEach(Machine::startEmpty);
        cluster.run(LONG);
        survivor.restart();
        cluster.run(LONG);
        assertThat(wiped).allMatch(machine -> machine.admission == null);
        assertThat(survivor.status().membership()).isEqualTo(before);
    }

    @Test
    void repairsOneMemberAtATime() {
        SimulatedCluster cluster = startWithKey(5, REPAIR);
        Machine leader = cluster.leader();
        cluster.followers().subList(0, 2).forEach(Machine::startEmpty);
        cluster.runUntil("two promotions", () -> {
            assertThat(leader.status().membership().voters()).hasSizeGreaterThanOrEqualTo(4);
            return leader.metric(steps("promote")) == 2;
        });
        cluster.awaitVoters(5);
    }

    @Test
    void memberThatOperatorRemovedStaysRemovedUntilAddedAgain() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine leader = cluster.leader();
        Machine removed = cluster.followers().getFirst();
        remove(leader, removed.id());
        cluster.runUntil(
                "the member gives up",
                () -> removed.admission instanceof Verdict.Refuse refuse
                        && refuse.cause() == Verdict.Cause.NOT_A_MEMBER);

        removed.startEmpty();
        cluster.run(LONG);
        assertThat(removed.admission).isNull();
        assertThat(leader.status().membership().learners()).isEmpty();

        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(removed.url.toString())
                .build();
        assertThat(leader.call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        cluster.awaitVoters(3);
        assertThat(leader.metric(steps("begin"))).isZero();
    }

    @Test
    void operatorCancelsRepairByRemovingReplacement() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine leader = cluster.leader();
        Machine wiped = cluster.followers().getFirst();
        wiped.startEmpty();
        cluster.runUntil("a learner", () -> leader.metric(steps("add")) == 1);
        wiped.kill();
        remove(leader, leader.status().membership().learners().iterator().next());
        wiped.startEmpty();
        cluster.run(LONG);
        assertThat(wiped.admission).isNull();
        assertThat(leader.metric("quoin_repair_in_progress")).isZero();
    }

    @Test
    void joinsClusterThatHasNoQuorumWithoutNewMember() {
        SimulatedCluster cluster = startWithKey(1, REPAIR);
        Machine added = cluster.new Machine("added", REPAIR);
        cluster.machines.add(added);
        MemberAddRequest add =
                MemberAddRequest.newBuilder().addPeerURLs(added.url.toString()).build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        cluster.run(LONG);
        added.startEmpty();
        cluster.awaitVoters(2);
    }

    @Test
    void leaderWithoutRepairAdmitsUnusedIdButReplacesNoMember() {
        SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
        cluster.machines.subList(0, 2).forEach(Machine::startEmpty);
        Machine leader = cluster.leader();
        Machine late = cluster.machines.getLast();
        late.options = REPAIR;
        late.startEmpty();
        cluster.awaitVoters(3);

        late.startEmpty();
        cluster.run(LONG);
        assertThat(late.admission).isNull();
        assertThat(leader.metric(steps("begin"))).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void addedVoterRestoresQuorumWhileAnotherMemberIsDown(boolean peersRepair) {
        SimulatedCluster cluster = startWithKey(3, peersRepair ? REPAIR : ClusterOptions.DEFAULT);
        Machine added = cluster.new Machine("added", REPAIR);
        cluster.run(LONG);
        Machine down = cluster.followers().getFirst();
        cluster.machines.add(added);
        MemberAddRequest add =
                MemberAddRequest.newBuilder().addPeerURLs(added.url.toString()).build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        down.kill();
        cluster.run(LONG);
        added.startEmpty();
        cluster.runUntil("the new member serves", () -> added.ready);
        assertThat(added.put("key", "again").isOk()).isTrue();
    }

    @Test
    void repairsAgainIfReplacedDataReturns() throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine machine = cluster.followers().getFirst();
        machine.kill();
        Data unmounted = machine.data;
        machine.startEmpty();
        cluster.awaitVoters(3);
        long replacement = machine.id();

        machine.kill();
        machine.data = unmounted;
        machine.restart();
        cluster.runUntil("a third ID", () -> machine.data != unmounted);
        cluster.awaitVoters(3);
        assertThat(machine.id()).isNotEqualTo(replacement);
        assertThat(value(machine)).isEqualTo("value");
    }

    @Test
    void doesNotReplaceConnectedMember() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine original = cluster.followers().getFirst();
        Machine duplicate = cluster.new Machine(original.name, REPAIR);
        duplicate.startEmpty();
        cluster.network.locate(original.url, original.id());
        cluster.run(LONG);
        assertThat(duplicate.admission).isNull();
        assertThat(cluster.leader().metric(steps("begin"))).isZero();
    }

    @Test
    void waitingDuplicateDoesNotReplaceMemberThatStopsLater() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine original = cluster.followers().getFirst();
        Machine duplicate = cluster.new Machine(original.name, REPAIR);
        duplicate.startEmpty();
        cluster.network.locate(original.url, original.id());
        cluster.run(LONG.multipliedBy(3));

        original.kill();
        cluster.run(LONG);

        assertThat(duplicate.admission).isNull();
        assertThat(cluster.leader().metric(steps("begin"))).isZero();
    }

    @Test
    void limitsAttemptsUntilOneDayHasPassed() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine leader = cluster.leader();
        Machine faulty = cluster.followers().getFirst();
        for (int i = 0; i < ATTEMPTS; i++) {
            faulty.startEmpty();
            cluster.awaitVoters(3);
        }
        faulty.startEmpty();
        cluster.run(LONG);
        assertThat(faulty.admission).isNull();
        assertThat(leader.metric("quoin_repair_refusals_total")).isPositive();

        leader.data.host.skewWallClock(Duration.ofDays(1).toMillis());
        cluster.awaitVoters(3);
    }

    @Test
    void keepsOldIdIfNoLearnerCanBeAdded() {
        SimulatedCluster cluster = startWithKey(3, repairWithLearners(1));
        Machine leader = cluster.leader();
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs("http://replica:2380")
                .setIsLearner(true)
                .build();
        assertThat(leader.call(EtcdMethods.MEMBER_ADD, add).isOk()).isTrue();
        cluster.followers().getFirst().startEmpty();
        cluster.run(LONG);
        assertThat(leader.status().membership().voters()).hasSize(3);
        assertThat(leader.metric("quoin_repair_refusals_total")).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacesMemberWithWrongHashWithoutAlarm(boolean leads) throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wrong = leads ? cluster.leader() : cluster.followers().getFirst();
        Machine right = cluster.followers().getLast();
        wrong.alter("key", "value", 'V');
        assertThat(right.put("other", "").isOk()).isTrue();
        cluster.runUntil("the member stops", () -> !wrong.ready);
        assertThat(cluster.leader().put("during", "repair").isOk()).isTrue();
        cluster.awaitVoters(3);
        assertThat(value(wrong)).isEqualTo("value");
        assertThat(right.put("after", "repair").isOk()).isTrue();
    }

    @Test
    void raisesAlarmIfNoMajorityAgrees() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        cluster.followers().getFirst().alter("key", "value", 'A');
        cluster.followers().getLast().alter("key", "value", 'B');
        assertThat(cluster.leader().put("other", "").isOk()).isTrue();
        cluster.run(LONG);
        assertThat(cluster.machines).allMatch(machine -> machine.ready);
        assertThat(cluster.leader().put("key", "").text()).isEqualTo(CORRUPT);
    }

    @Test
    void doesNotCopyLeaderThatNoMajorityConfirms() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wiped = cluster.followers().getFirst();
        wiped.kill();
        // Let a comparison show the difference, which it cannot attribute to either member.
        cluster.leader().alter("key", "value", 'V');
        assertThat(cluster.leader().put("other", "").isOk()).isTrue();
        cluster.run(LONG);
        wiped.startEmpty();
        cluster.run(LONG);
        assertThat(wiped.admission).isNull();
        assertThat(cluster.leader().metric(steps("begin"))).isZero();
    }

    @Test
    void divergedMemberWithoutRepairStopsAndWritesContinue() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wrong = cluster.followers().getFirst();
        wrong.options = ClusterOptions.DEFAULT;
        wrong.restart();
        cluster.awaitVoters(3);
        wrong.alter("key", "value", 'V');
        assertThat(cluster.leader().put("other", "").isOk()).isTrue();
        cluster.run(LONG);
        assertThat(wrong.isRunning()).isFalse();
        assertThat(cluster.leader().put("key", "").isOk()).isTrue();
    }

    @Test
    void clearsAlarmOfReplacedMember() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wrong = cluster.followers().getFirst();
        // Like an etcd member, it cannot be told to stop.
        wrong.peers.respond(
                "hash-mismatch",
                (_, respond) -> respond.failed(new ClusterException(ClusterException.Reason.UNSUPPORTED, "")));
        wrong.alter("key", "value", 'V');
        assertThat(cluster.leader().put("other", "").isOk()).isTrue();
        cluster.runUntil("the alarm", () -> cluster.leader().metric("quoin_repair_hash_mismatches_total") > 0);
        cluster.run(Duration.ofSeconds(1));
        assertThat(cluster.leader().put("key", "").text()).isEqualTo(CORRUPT);

        wrong.startEmpty();
        cluster.awaitVoters(3);
        cluster.run(Duration.ofSeconds(2));
        assertThat(cluster.leader().put("key", "").isOk()).isTrue();
    }

    @Test
    void findsWrongValueInIdleCluster() throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        cluster.run(LONG);
        Machine wrong = cluster.followers().getFirst();
        wrong.alter("key", "value", 'V');
        cluster.runUntil("the member stops", () -> !wrong.ready);
        cluster.awaitVoters(3);
        assertThat(value(wrong)).isEqualTo("value");
    }

    @Test
    void ignoresFalseReportOfWrongHash() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine healthy = cluster.followers().getFirst();
        long id = healthy.id();
        byte[] point = ByteBuffer.allocate(16).putLong(2).putLong(-1).array();
        List<Object> results = new ArrayList<>();
        cluster.network.connect(-1000).call(healthy.url, "hash-mismatch", point, new Completion<>() {
            @Override
            public void done(byte[] response) {
                results.add("delivered");
            }

            @Override
            public void failed(ClusterException cause) {
                results.add(cause);
            }
        });
        cluster.run(LONG);
        assertThat(results).containsExactly("delivered");
        assertThat(healthy.ready).isTrue();
        assertThat(healthy.id()).isEqualTo(id);
    }

    @Test
    void waitsIfClusterListsMemberWithOtherUrls() {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine damaged = cluster.followers().getFirst();
        MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                .setID(damaged.id())
                .addPeerURLs(damaged.url.toString())
                .addPeerURLs("http://second:2380")
                .build();
        assertThat(cluster.leader().call(EtcdMethods.MEMBER_UPDATE, update).isOk())
                .isTrue();
        damaged.data.damage = "a checksum is wrong";
        damaged.restart();
        cluster.run(LONG);
        assertThat(damaged.admission).isNull();
    }

    @Test
    void repairsMemberThatFailsTheCheckBeforeItsStart() throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wrong = cluster.followers().getFirst();
        long oldId = wrong.id();
        wrong.alter("key", "value", 'V');
        wrong.syncStore();
        cluster.checks = new CorruptionOptions(Duration.ZERO, Duration.ZERO, true);
        wrong.restart();
        cluster.runUntil("the check ends", () -> wrong.initialVerdict != null);
        assertThat(wrong.initialVerdict).isInstanceOf(Verdict.Repair.class);

        wrong.awaitReady();
        assertThat(wrong.id()).isNotEqualTo(oldId);
        cluster.awaitVoters(3);
        assertThat(value(wrong)).isEqualTo("value");
    }

    @Test
    void nextProcessKeepsDivergedDataUnusedUntilMajorityAdmitsIt() throws Exception {
        SimulatedCluster cluster = startWithKey(3, REPAIR);
        Machine wrong = cluster.followers().getFirst();
        Machine other = cluster.followers().getLast();
        Data diverged = wrong.data;
        wrong.alter("key", "value", 'V');
        cluster.runUntil("the member stops", () -> !wrong.ready);
        other.kill();
        wrong.restart();
        cluster.run(LONG);
        assertThat(wrong.ready).isFalse();
        assertThat(wrong.data).isSameAs(diverged);
        assertThat(diverged.damage).isNotNull();

        other.restart();
        cluster.awaitVoters(3);
        assertThat(wrong.data).isNotSameAs(diverged);
        assertThat(value(wrong)).isEqualTo("value");
    }

    private static ClusterOptions repairWithLearners(int maxLearners) {
        return new ClusterOptions(
                maxLearners, true, Duration.ofSeconds(1), ATTEMPTS, ClusterOptions.MAX_PRIORITY, false);
    }

    private static SimulatedCluster startWithKey(int size, ClusterOptions options) {
        SimulatedCluster cluster = new SimulatedCluster(size, options).start();
        assertThat(cluster.leader().put("key", "value").isOk()).isTrue();
        cluster.run(Duration.ofMillis(200));
        return cluster;
    }

    private static void remove(Machine via, long id) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        assertThat(via.call(EtcdMethods.MEMBER_REMOVE, request).isOk()).isTrue();
    }

    private static String value(Machine machine) throws InvalidProtocolBufferException {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();
        return RangeResponse.parseFrom(
                        machine.call(EtcdMethods.KV_RANGE, request).response())
                .getKvs(0)
                .getValue()
                .toStringUtf8();
    }

    private static String steps(String step) {
        return "quoin_repair_steps_total{step=\"" + step + "\"}";
    }
}
