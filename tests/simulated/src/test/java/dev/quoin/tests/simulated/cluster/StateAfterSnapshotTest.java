package dev.quoin.tests.simulated.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.tests.simulated.fixture.SimulatedCluster;
import dev.quoin.tests.simulated.fixture.SimulatedCluster.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a member applies later entries by the alarms of the snapshot that it has installed. */
class StateAfterSnapshotTest {
    private static final String REVISION = "etcd_debugging_mvcc_current_revision";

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
