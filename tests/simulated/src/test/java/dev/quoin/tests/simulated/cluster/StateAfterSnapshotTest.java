package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.MoveLeaderRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the alarms and the pending writes of a member that has installed a snapshot. */
class StateAfterSnapshotTest {
    private static final String REVISION = "etcd_debugging_mvcc_current_revision";
    private static final ByteString KEY = ByteString.copyFromUtf8("forwarded");

    private final SimulatedCluster cluster = new SimulatedCluster(3, ClusterOptions.DEFAULT);
    private Machine leader;
    private Machine follower;

    @BeforeEach
    void start() {
        cluster.raftFlags = Map.of("snapshot-count", "1", "snapshot-catchup-entries", "1");
        cluster.start();
        leader = cluster.leader();
        follower = cluster.followers().getFirst();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void alarmThatTheSnapshotBringsRejectsWrites() {
        catchUpBySnapshotAfter(AlarmAction.ACTIVATE);

        assertThat(follower.put("key", "rejected").text()).contains("database space exceeded");
        assertThat(follower.metric(REVISION)).isEqualTo(leader.metric(REVISION));
    }

    @Test
    void alarmThatTheSnapshotLacksAllowsWrites() {
        alarm(AlarmAction.ACTIVATE);
        cluster.run(Duration.ofSeconds(1));
        catchUpBySnapshotAfter(AlarmAction.DEACTIVATE);

        assertThat(leader.put("key", "accepted").isOk()).isTrue();
        cluster.run(Duration.ofSeconds(1));
        assertThat(follower.metric(REVISION)).isEqualTo(leader.metric(REVISION));
    }

    /** The follower never sees the entry of its write, so it must not conclude in a later term that it was lost. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void forwardedWriteInSnapshotIsNotRepeated(int missedTerms) throws Exception {
        Machine third = cluster.followers().getLast();
        cluster.network.isolate(follower.id(), List.of(leader.id(), third.id()));
        for (int i = 0; i < missedTerms; i++) {
            third = moveLeaderTo(third);
        }
        for (int i = 0; i < 10; i++) {
            leader.put("other", "value").response();
        }
        long missed = follower.status().lastIndex() + 1;
        cluster.runUntil("the leader has trimmed its log", () -> leader.status().firstIndex() > missed + 1);

        // The follower learns of the leader, but cannot respond, and therefore gets no snapshot yet.
        cluster.network.restore(leader.id(), follower.id());
        cluster.run(Duration.ofMillis(300));
        assertThat(follower.status().term()).isEqualTo(leader.status().term());
        cluster.network.cut(leader.id(), follower.id());
        cluster.network.restore(follower.id(), leader.id());
        RecordedCall write = follower.begin(
                EtcdMethods.KV_PUT, PutRequest.newBuilder().setKey(KEY).build(), Map.of());
        long revision = (long) leader.metric(REVISION);
        cluster.runUntil("the leader has applied the write", () -> leader.metric(REVISION) > revision);
        leader.syncStore();
        cluster.network.mend();
        cluster.runUntil("the follower has caught up", () -> follower.metric(REVISION) > revision);
        assertThat(follower.data.snapshots).isEqualTo(1);
        assertThat(write.isEnded()).as("the snapshot hides the write").isFalse();

        moveLeaderTo(third);
        cluster.runUntil("the write has ended", write::isEnded);

        RangeRequest get = RangeRequest.newBuilder().setKey(KEY).build();
        RangeResponse stored =
                RangeResponse.parseFrom(leader.call(EtcdMethods.KV_RANGE, get).response());
        assertThat(stored.getKvs(0).getVersion()).isEqualTo(1);
        assertThat(write.text()).isEqualTo(EtcdError.TIMEOUT_DUE_TO_LEADER_FAIL.text());
    }

    /** Transfers the leadership, and returns the former leader. */
    private Machine moveLeaderTo(Machine next) {
        Machine former = leader;
        MoveLeaderRequest move =
                MoveLeaderRequest.newBuilder().setTargetID(next.id()).build();
        former.call(EtcdMethods.MAINTENANCE_MOVE_LEADER, move).response();
        cluster.runUntil("the successor leads", next::leads);
        leader = next;
        return former;
    }

    private void catchUpBySnapshotAfter(AlarmAction action) {
        cluster.network.isolate(
                follower.id(),
                List.of(leader.id(), cluster.followers().getLast().id()));
        // Repeating the request fills the log with entries that no alarm rejects.
        for (int i = 0; i < 10; i++) {
            alarm(action);
        }
        long missed = follower.status().lastIndex() + 1;
        cluster.runUntil("the leader has trimmed its log", () -> leader.status().firstIndex() > missed + 1);
        cluster.network.mend();
        cluster.runUntil(
                "the follower has caught up",
                () -> follower.status().appliedIndex() == leader.status().lastIndex());
        assertThat(follower.data.snapshots).isEqualTo(1);
    }

    private void alarm(AlarmAction action) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(1)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        assertThat(leader.call(EtcdMethods.MAINTENANCE_ALARM, request).isOk()).isTrue();
    }
}
