package dev.quoin.tests.simulated.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.control.admission.Verdict;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmMember;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.MemberAddRequest;
import dev.quoin.protocol.rpc.MemberRemoveRequest;
import dev.quoin.protocol.rpc.MemberUpdateRequest;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the corruption checks of stores that count as large, in virtual time. */
@Tag("full")
class LargeStoreCheckTest {
    private static final ClusterOptions REPAIR =
            new ClusterOptions(2, true, Duration.ofSeconds(1), 3, ClusterOptions.MAX_PRIORITY, false);
    private static final CorruptionOptions PERIODIC = new CorruptionOptions(Duration.ZERO, Duration.ofSeconds(5));
    private static final CorruptionOptions NEVER = new CorruptionOptions(Duration.ZERO, Duration.ZERO);
    private static final CorruptionOptions INITIAL = new CorruptionOptions(Duration.ZERO, Duration.ZERO, true);
    private static final String MISMATCHES = "quoin_corruption_check_checksum_mismatches_total";
    private static final String SUCCESS = "quoin_corruption_check_last_success_timestamp_seconds";

    private int voters = 3;
    private SimulatedCluster cluster;
    private Machine leader;
    private Machine follower;

    @Test
    void quorumDoesNotWaitForTheInitialCheck() {
        start(ClusterOptions.DEFAULT, NEVER);
        restartWithInitialCheck();
        assertThat(follower.initialVerdict).isInstanceOf(Verdict.Join.class);
        assertThat(follower.data.reads.sweeps).isZero();

        cluster.run(Duration.ofMinutes(3));
        assertThat(follower.metric(SUCCESS)).isPositive();
        assertThat(follower.data.reads.sweeps).isEqualTo(1);
        assertThat(alarms()).isEmpty();
    }

    @Test
    void memberReplicatesButServesNothingDuringTheInitialCheck() {
        start(ClusterOptions.DEFAULT, NEVER);
        restartWithInitialCheck();
        Runnable resume = follower.data.host.suspend("hash"::equals);
        write();
        cluster.run(Duration.ofMinutes(1));
        assertThat(follower.status().appliedIndex()).isEqualTo(leader.status().appliedIndex());
        assertThat(follower.ready).isFalse();

        resume.run();
        follower.awaitReady();
    }

    @Test
    void learnerThatTheOnlyVoterContradictsExitsWithoutAnAlarm() {
        startVoterAndDivergedLearner();
        restartWithInitialCheck();
        cluster.run(Duration.ofSeconds(40));

        assertThat(alarms()).isEmpty();
        assertThat(follower.ready).isFalse();
        assertThat(follower.data.isDiverged()).as("marked without a majority").isFalse();
        write();
    }

    @Test
    void onlyVoterStartsBesideDivergedLearnerWithoutAnAlarm() {
        startVoterAndDivergedLearner();
        restartWithInitialCheck(List.of(leader));
        cluster.run(Duration.ofMinutes(2));

        assertThat(leader.metric(MISMATCHES)).isPositive();
        assertThat(alarms()).isEmpty();
        write();
    }

    private void startVoterAndDivergedLearner() {
        cluster = new SimulatedCluster(1, ClusterOptions.DEFAULT);
        cluster.knobs = "core.scan-above-bytes=1,core.check-after-start-bytes=1";
        cluster.checks = NEVER;
        leader = cluster.start().leader();
        leader.put("key", "value").response();
        follower = cluster.new Machine("learner", ClusterOptions.DEFAULT);
        MemberAddRequest add = MemberAddRequest.newBuilder()
                .addPeerURLs(follower.url.toString())
                .setIsLearner(true)
                .build();
        leader.call(EtcdMethods.MEMBER_ADD, add).response();
        follower.startEmpty();
        cluster.runUntil("the learner is ready", () -> follower.ready);
        follower.alter("key", "value", 'X');
    }

    @Test
    void initialCheckStopsOnlyTheDivergedMember() {
        start(ClusterOptions.DEFAULT, NEVER);
        follower.alter("key", "value", 'X');
        restartWithInitialCheck(cluster.machines);
        cluster.run(Duration.ofSeconds(30));
        leader = cluster.leader();
        assertThat(alarms()).isEmpty();
        assertThat(follower.ready).isFalse();
        write();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void markedMemberStartsOnlyIfPeersConfirmIt(boolean isCompacted) {
        start(ClusterOptions.DEFAULT, NEVER);
        follower.syncStore();
        follower.kill();
        follower.data.setDiverged(true);
        if (isCompacted) {
            write();
            leader.call(
                            EtcdMethods.KV_COMPACT,
                            CompactionRequest.newBuilder().setRevision(3).build())
                    .response();
            cluster.run(Duration.ofSeconds(5));
        }
        restartWithInitialCheck();
        cluster.runUntil("the check ends", () -> follower.initialVerdict != null);
        assertThat(follower.initialVerdict).isInstanceOf(isCompacted ? Verdict.Refuse.class : Verdict.Join.class);
        assertThat(follower.data.isDiverged()).isEqualTo(isCompacted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void majorityWritesAgainOnceTheDivergedMemberExits(boolean isLeader) {
        start(ClusterOptions.DEFAULT, NEVER);
        Machine late = cluster.followers().getLast();
        late.syncStore();
        late.kill();
        Machine diverged = isLeader ? leader : follower;
        diverged.alter("key", "value", 'X');
        restartWithInitialCheck(List.of(leader, follower));
        cluster.run(Duration.ofSeconds(40));
        assertThat(alarms()).containsExactly(0L);

        restartWithInitialCheck(List.of(late));
        cluster.run(Duration.ofMinutes(1));
        leader = cluster.leader();
        assertThat(diverged.ready).isFalse();
        assertThat(alarms()).isEmpty();
        write();
    }

    @Test
    void snapshotDoesNotWaitForAScanThatNoVoterCanConfirm() {
        Machine lagging = startWithLaggingMember();
        restartWithInitialCheck(List.of(leader, follower));
        leader.data.host.suspend("hash"::equals);
        follower.data.host.suspend("hash"::equals);
        cluster.run(Duration.ofSeconds(20));
        follower.kill();
        lagging.restart();
        cluster.runUntil("the member serves", () -> lagging.ready);
        assertThat(lagging.data.snapshots).isEqualTo(1);
    }

    @Test
    void uncheckedLeaderDoesNotSpreadDivergedData() {
        Machine lagging = startDispute();
        leader.kill();
        restartWithInitialCheck();
        cluster.runUntil("the sound member sends its data", () -> lagging.ready);
    }

    @Test
    void outageOfTheSoundMemberDoesNotEndADispute() {
        Machine lagging = startDispute();
        follower.kill();
        cluster.run(Duration.ofMinutes(2));
        assertThat(lagging.data.snapshots).isZero();
    }

    @Test
    void formerLeaderComparesTheMemberThatWaitedForItsSnapshot() {
        Machine lagging = startDispute();
        Machine diverged = leader;
        long divergedId = diverged.id();
        // Without an initial check, the sound member sends its data once it leads.
        follower.syncStore();
        follower.restart();
        Runnable resume = diverged.data.host.suspend(_ -> true);
        cluster.runUntil("the sound member sends its data", () -> lagging.ready);
        resume.run();
        cluster.runUntil("the diverged member is replaced", () -> diverged.ready && diverged.id() != divergedId);
    }

    @Test
    void outvotedMemberClearsTheAlarmOfItsOwnCheck() {
        start(ClusterOptions.DEFAULT, NEVER);
        Machine late = cluster.followers().getLast();
        late.syncStore();
        late.kill();
        follower.alter("key", "value", 'X');
        restartWithInitialCheck();
        cluster.run(Duration.ofSeconds(40));
        assertThat(alarms()).containsExactly(0L);

        late.restart();
        cluster.run(Duration.ofMinutes(1));
        leader = cluster.leader();
        assertThat(follower.ready).isFalse();
        assertThat(alarms()).isEmpty();
        write();
    }

    /** Lets a diverged leader and a sound follower disagree, and returns the third voter, which needs a snapshot. */
    private Machine startDispute() {
        Machine lagging = startWithLaggingMember();
        long soundId = follower.id();
        follower.syncStore();
        follower.kill();
        // The longer log wins the election.
        leader.put("other", "");
        leader.alter("key", "value", 'X');
        restartWithInitialCheck(List.of(leader, follower));
        Runnable resume = leader.data.host.suspend("hash"::equals);
        Runnable resumeFollower = follower.data.host.suspend("hash"::equals);
        assertThat(cluster.electedLeader()).isSameAs(leader);
        cluster.run(Duration.ofSeconds(20));
        lagging.restart();
        cluster.run(Duration.ofSeconds(10));
        resume.run();
        resumeFollower.run();
        cluster.run(Duration.ofMinutes(2));

        assertThat(lagging.data.snapshots).isZero();
        assertThat(follower.id()).isEqualTo(soundId);
        assertThat(alarms()).containsExactly(0L);
        return lagging;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void laggingMemberCatchesUpAfterRestartOfAll(boolean isOnlyPeer) {
        Machine lagging = startWithLaggingMember();
        restartWithInitialCheck(List.of(leader, follower));
        // The checks are still running when the log has been trimmed again.
        Runnable resume = leader.data.host.suspend("hash"::equals);
        Runnable resumeFollower = follower.data.host.suspend("hash"::equals);
        cluster.run(Duration.ofSeconds(20));
        if (isOnlyPeer) {
            follower.kill();
        }
        cluster.checks = INITIAL;
        lagging.restart();
        cluster.run(Duration.ofSeconds(10));
        resume.run();
        if (!isOnlyPeer) {
            resumeFollower.run();
        }
        cluster.runUntil("the members serve", () -> lagging.ready && leader.ready);
        assertThat(lagging.data.snapshots).isEqualTo(1);
        write();
    }

    @Test
    void stalledVoterDoesNotDelayTheSnapshotThatTheQuorumNeeds() {
        Machine lagging = startWithStalledVoter(false);
        cluster.runUntil("the member gets a snapshot", () -> lagging.data.snapshots == 1);
        cluster.runUntil("the member serves", () -> lagging.ready);
        write();
    }

    @Test
    void stalledVoterThatCanHashStillContradictsADivergedLeader() {
        Machine lagging = startWithStalledVoter(true);
        cluster.run(Duration.ofMinutes(3));
        assertThat(lagging.data.snapshots).isZero();
    }

    @Test
    void waitsForTheHashOfASlowVoterThatReplicates() {
        Machine lagging = startWithLaggingMember();
        restartWithInitialCheck(List.of(leader, follower));
        leader = cluster.electedLeader();
        cluster.machines.stream()
                .filter(machine -> machine != leader && machine != lagging)
                .forEach(machine -> machine.data.host.suspend("hash"::equals));
        cluster.run(Duration.ofSeconds(20));
        lagging.restart();
        for (int i = 0; i < 60; i++) {
            write();
            cluster.run(Duration.ofSeconds(2));
        }
        assertThat(lagging.data.snapshots).isZero();
    }

    @Test
    void waitsForAStalledVoterThatCanSettleADifference() {
        voters = 5;
        Machine lagging = startWithLaggingMember();
        List<Machine> running = without(cluster.machines, lagging);
        // During a compaction, the check begins with hashes instead of a scan.
        running.forEach(machine -> machine.data.host.suspend("compactor"::equals));
        leader.call(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(10).build());
        cluster.run(Duration.ofSeconds(1));
        restartWithInitialCheck(running);
        running.forEach(machine -> machine.data.host.suspend("compactor"::equals));
        Map<Machine, Runnable> resume = new HashMap<>();
        running.forEach(machine -> resume.put(machine, machine.data.host.suspend("hash"::equals)));
        leader = cluster.electedLeader();
        Machine stalled = without(running, leader).getFirst();
        without(running, leader).getLast().alter("key", "value", 'X');
        cluster.run(Duration.ofSeconds(20));
        lagging.restart();
        cluster.run(Duration.ofSeconds(10));
        stalled.data
                .host
                .disk()
                .stallSyncsUntil(cluster.simulation.now() + Duration.ofDays(1).toNanos());
        write();
        without(running, stalled).forEach(machine -> resume.get(machine).run());
        cluster.run(Duration.ofMinutes(3));
        assertThat(alarms()).isEmpty();
    }

    private static List<Machine> without(List<Machine> machines, Machine omitted) {
        return machines.stream().filter(machine -> machine != omitted).toList();
    }

    /** Stalls the follower's syncs during the leader's check, and returns the third voter, which needs a snapshot. */
    private Machine startWithStalledVoter(boolean isDiverged) {
        Machine lagging = startWithLaggingMember();
        follower.syncStore();
        follower.kill();
        // The longer log wins the election.
        leader.put("other", "");
        if (isDiverged) {
            leader.alter("key", "value", 'X');
        }
        restartWithInitialCheck(List.of(leader, follower));
        Runnable resume = leader.data.host.suspend("hash"::equals);
        Runnable resumeFollower = follower.data.host.suspend("hash"::equals);
        assertThat(cluster.electedLeader()).isSameAs(leader);
        cluster.run(Duration.ofSeconds(20));
        lagging.restart();
        cluster.run(Duration.ofSeconds(10));
        follower.data
                .host
                .disk()
                .stallSyncsUntil(cluster.simulation.now() + Duration.ofDays(1).toNanos());
        leader.put("other", "");
        cluster.run(Duration.ofSeconds(30));
        resume.run();
        if (isDiverged) {
            cluster.run(Duration.ofSeconds(3));
            resumeFollower.run();
        }
        return lagging;
    }

    @Test
    void offersFilesAtEachPeerUrl() {
        Machine lagging = startWithLaggingMember();
        leader.call(
                        EtcdMethods.MEMBER_UPDATE,
                        MemberUpdateRequest.newBuilder()
                                .setID(lagging.id())
                                .addPeerURLs("http://absent:2380")
                                .addPeerURLs(lagging.url.toString())
                                .build())
                .response();
        lagging.restart();
        cluster.runUntil("the member serves", () -> lagging.ready);
        assertThat(lagging.data.receivedFiles).isTrue();
    }

    @Test
    void initialCheckEndsIfNoPeerReturnsAHash() {
        start(ClusterOptions.DEFAULT, NEVER);
        restartWithInitialCheck();
        // RPCs fail, but consensus messages still arrive.
        cluster.machines.forEach(machine -> cluster.network.locate(machine.url, -1));
        cluster.run(Duration.ofMinutes(3));
        long scans = follower.data.reads.sweeps;
        write();
        cluster.run(Duration.ofMinutes(3));
        assertThat(follower.data.reads.sweeps).isPositive().isEqualTo(scans);
    }

    @Test
    void initialCheckGetsDivergedMemberRepaired() {
        start(REPAIR, NEVER);
        follower.alter("key", "value", 'X');
        restartWithInitialCheck();
        awaitRepair(follower.id());
    }

    /** A small store is normally hashed, but a hash with orphaned versions confirms nothing. */
    @Test
    void orphanedVersionsDoNotBlockARepair() {
        cluster = new SimulatedCluster(voters, REPAIR);
        cluster.checks = NEVER;
        leader = cluster.start().leader();
        follower = cluster.followers().getFirst();
        leader.put("key", "value").response();
        ByteString key = ByteString.copyFromUtf8("key");
        leader.call(
                        EtcdMethods.KV_DELETE_RANGE,
                        DeleteRangeRequest.newBuilder().setKey(key).build())
                .response();
        cluster.run(Duration.ofSeconds(8));
        cluster.machines.forEach(Machine::loseLastLink);

        long oldId = follower.id();
        follower.startEmpty();

        awaitRepair(oldId);
    }

    @Test
    void repairEndsThePauseAfterAScan() {
        start(REPAIR, NEVER);
        cluster.scanTime = Duration.ofSeconds(20);
        for (Machine wiped : cluster.followers()) {
            wiped.startEmpty();
            cluster.awaitVoters(3);
            cluster.run(Duration.ofSeconds(40));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stalledReplicaDoesNotDelayRepair(boolean isWiped) {
        start(REPAIR, PERIODIC);
        Machine replica = cluster
        .new Machine(
                "replica", new ClusterOptions(2, true, Duration.ofSeconds(1), 0, ClusterOptions.MAX_PRIORITY, true));
        leader.call(
                        EtcdMethods.MEMBER_ADD,
                        MemberAddRequest.newBuilder()
                                .addPeerURLs(replica.url.toString())
                                .setIsLearner(true)
                                .build())
                .response();
        replica.startEmpty();
        cluster.runUntil("the replica is ready", () -> replica.ready);
        replica.data.host.suspend("hash"::equals);
        long id = follower.id();
        if (isWiped) {
            write();
            cluster.run(Duration.ofMinutes(1));
            follower.startEmpty();
        } else {
            follower.alter("key", "value", 'X');
            write();
        }
        awaitRepair(id);
    }

    @Test
    void comparesHashesWhileCompactionsOverlap() {
        start(ClusterOptions.DEFAULT, new CorruptionOptions(Duration.ofSeconds(5), Duration.ZERO));
        cluster.machines.forEach(machine -> machine.data.host.suspend("compactor"::equals));
        follower.alter("key", "value", 'X');
        for (long revision = 3; revision < 6; revision++) {
            leader.put("other", "");
            leader.call(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder().setRevision(revision).build());
            cluster.run(Duration.ofSeconds(10));
        }
        assertThat(follower.divergence).isNotNull();
    }

    @Test
    void remembersSuspectThatMissesTheHashRound() {
        start(ClusterOptions.DEFAULT, new CorruptionOptions(Duration.ofSeconds(5), Duration.ZERO));
        suspectAndKillFollower();
        cluster.run(Duration.ofSeconds(20));
        follower.restart();
        for (int i = 0; i < 200 && follower.divergence == null; i++) {
            cluster.run(Duration.ofMillis(50));
        }
        assertThat(follower.divergence).isNotNull();
        assertThat(leader.metric(MISMATCHES)).as("no second scan was needed").isEqualTo(1);
    }

    @Test
    void forgetsRemovedSuspect() {
        start(ClusterOptions.DEFAULT, new CorruptionOptions(Duration.ofSeconds(5), Duration.ZERO));
        suspectAndKillFollower();
        cluster.run(Duration.ofSeconds(10));
        leader.call(
                        EtcdMethods.MEMBER_REMOVE,
                        MemberRemoveRequest.newBuilder().setID(follower.id()).build())
                .response();
        cluster.run(Duration.ofSeconds(20));
        long scans = leader.data.reads.sweeps;
        write();
        cluster.run(Duration.ofSeconds(20));
        assertThat(leader.data.reads.sweeps).isEqualTo(scans);
    }

    @Test
    void waitsForItsOwnHashBeyondTheTimeout() {
        start(ClusterOptions.DEFAULT, PERIODIC);
        Runnable resume = leader.data.host.suspend("hash"::equals);
        write();
        cluster.run(Duration.ofSeconds(10));
        long scans = follower.data.reads.sweeps;
        write();
        cluster.run(Duration.ofMinutes(11));
        assertThat(follower.data.reads.sweeps)
                .as("no other comparison has begun")
                .isEqualTo(scans);
        double before = leader.metric(SUCCESS);
        resume.run();
        cluster.runUntil("the comparison ends", () -> leader.metric(SUCCESS) > before);
    }

    @Test
    void hashFromBeforeTheDamageDoesNotHideItOnAnIdleStore() {
        start(ClusterOptions.DEFAULT, PERIODIC);
        follower.addStrayVersion();
        write();
        cluster.run(Duration.ofSeconds(20));
        assertThat(leader.metric(MISMATCHES)).isPositive();
        assertThat(alarms()).isEmpty();

        follower.alter("key", "value", 'X');
        requireStopWithin(Duration.ofSeconds(90));
    }

    private void start(ClusterOptions options, CorruptionOptions checks) {
        cluster = new SimulatedCluster(voters, options);
        cluster.knobs = "core.scan-above-bytes=1,core.check-after-start-bytes=1,core.sort-bytes=1";
        cluster.checks = checks;
        leader = cluster.start().leader();
        follower = cluster.followers().getFirst();
        leader.put("key", "value").response();
        cluster.run(Duration.ofSeconds(8));
    }

    private void write() {
        leader.put("other", "").response();
    }

    /** Returns a stopped member that needs a snapshot. */
    private Machine startWithLaggingMember() {
        start(REPAIR, NEVER);
        Machine lagging = cluster.followers().getLast();
        lagging.syncStore();
        lagging.kill();
        cluster.knobs += ",core.files-above-bytes=1";
        cluster.raftFlags = Map.of("snapshot-catchup-entries", "1", "snapshot-count", "5");
        for (Machine machine : without(cluster.machines, lagging)) {
            machine.store = new StoreOptions(0, 5, 1 << 20, Duration.ofSeconds(1), Duration.ofSeconds(1));
            machine.restart();
        }
        cluster.run(Duration.ofSeconds(20));
        leader = cluster.leader();
        follower = cluster.followers().getFirst();
        for (int i = 0; i < 50; i++) {
            write();
        }
        cluster.run(Duration.ofMinutes(1));
        return lagging;
    }

    private void restartWithInitialCheck() {
        restartWithInitialCheck(List.of(follower));
    }

    private void restartWithInitialCheck(List<Machine> machines) {
        CorruptionOptions usual = cluster.checks;
        cluster.checks = INITIAL;
        machines.stream().filter(machine -> machine.ready).forEach(Machine::syncStore);
        machines.forEach(Machine::restart);
        cluster.checks = usual;
    }

    private void suspectAndKillFollower() {
        follower.alter("key", "value", 'X');
        leader.call(
                        EtcdMethods.KV_COMPACT,
                        CompactionRequest.newBuilder().setRevision(2).build())
                .response();
        cluster.runUntil("the checksums differ", () -> leader.metric(MISMATCHES) > 0);
        follower.syncStore();
        follower.kill();
    }

    private void awaitRepair(long oldId) {
        cluster.runUntil("the member is replaced", () -> follower.ready && follower.id() != oldId);
        cluster.awaitVoters(3);
    }

    private void requireStopWithin(Duration time) {
        cluster.run(time);
        assertThat(follower.divergence).isNotNull();
    }

    private List<Long> alarms() {
        try {
            return AlarmResponse.parseFrom(leader.call(EtcdMethods.MAINTENANCE_ALARM, AlarmRequest.getDefaultInstance())
                            .response())
                    .getAlarmsList()
                    .stream()
                    .map(AlarmMember::getMemberID)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
