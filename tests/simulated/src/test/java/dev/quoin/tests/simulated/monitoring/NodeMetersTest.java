package dev.quoin.tests.simulated.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the metrics reflect client activity. */
class NodeMetersTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @Test
    void countsOperations() {
        try (NodeFixture fixture = new NodeFixture()) {
            RecordedCall watch = fixture.stream(
                    EtcdMethods.WATCH,
                    WatchRequest.newBuilder()
                            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                            .build());
            fixture.run("the watch is there", () -> !watch.messages().isEmpty());
            PutRequest put = PutRequest.newBuilder().setKey(KEY).build();
            fixture.callSuccessfully(EtcdMethods.KV_PUT, put);
            fixture.callSuccessfully(
                    EtcdMethods.KV_TXN,
                    TxnRequest.newBuilder()
                            .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                            .build());
            fixture.callSuccessfully(
                    EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(KEY).build());
            assertThat(value(fixture, "etcd_debugging_mvcc_keys_total")).isEqualTo(1);
            fixture.callSuccessfully(
                    EtcdMethods.KV_DELETE_RANGE,
                    DeleteRangeRequest.newBuilder().setKey(KEY).build());
            fixture.callSuccessfully(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder().setRevision(3).build());
            fixture.run("events are sent", () -> watch.messages().size() >= 4);
            assertThat(value(fixture, "etcd_mvcc_put_total")).isEqualTo(2);
            assertThat(value(fixture, "etcd_mvcc_txn_total")).isEqualTo(1);
            assertThat(value(fixture, "etcd_mvcc_range_total")).isEqualTo(1);
            assertThat(value(fixture, "etcd_mvcc_delete_total")).isEqualTo(1);
            assertThat(value(fixture, "etcd_debugging_mvcc_keys_total")).isZero();
            assertThat(value(fixture, "etcd_debugging_mvcc_current_revision")).isEqualTo(4);
            assertThat(value(fixture, "etcd_debugging_mvcc_compact_revision")).isEqualTo(3);
            assertThat(value(fixture, "etcd_debugging_mvcc_watcher_total")).isEqualTo(1);
            assertThat(value(fixture, "etcd_debugging_mvcc_events_total")).isEqualTo(3);
            assertThat(value(fixture, "etcd_server_proposals_pending")).isZero();
            assertThat(fixture.host.meters().has("etcd_server_id{server_id=\"8e9e05c52164694d\"}"))
                    .isTrue();
            assertThat(fixture.host.meters().has("etcd_cluster_version{cluster_version=\"3.7\"}"))
                    .isTrue();
        }
    }

    @Test
    void followsLeadership() {
        try (NodeFixture fixture = new NodeFixture()) {
            assertThat(value(fixture, "etcd_server_has_leader")).isEqualTo(1);
            assertThat(value(fixture, "etcd_server_is_leader")).isEqualTo(1);
            assertThat(value(fixture, "etcd_server_leader_changes_seen_total")).isEqualTo(1);
            fixture.log().lead(0);
            assertThat(value(fixture, "etcd_server_has_leader")).isZero();
            fixture.log().lead(99);
            assertThat(value(fixture, "etcd_server_is_leader")).isZero();
            assertThat(value(fixture, "etcd_server_leader_changes_seen_total")).isEqualTo(2);
        }
    }

    @Test
    void countsLeases() {
        try (NodeFixture fixture = new NodeFixture()) {
            fixture.callSuccessfully(
                    EtcdMethods.LEASE_GRANT,
                    LeaseGrantRequest.newBuilder().setID(7).setTTL(2).build());
            fixture.host.simulation().runFor(Duration.ofSeconds(4));
            assertThat(value(fixture, "etcd_debugging_lease_granted_total")).isEqualTo(1);
            assertThat(value(fixture, "etcd_debugging_server_lease_expired_total"))
                    .isEqualTo(1);
            assertThat(value(fixture, "etcd_debugging_lease_revoked_total")).isEqualTo(1);
        }
    }

    /** Such an alarm stops writes too, but no member would report it as its own. */
    @ParameterizedTest
    @ValueSource(longs = {0, 99})
    void reportsAlarmOfNoCurrentMemberWithIdZero(long memberId) {
        try (NodeFixture fixture = new NodeFixture()) {
            String series = "etcd_debugging_server_alarms{alarm_type=\"CORRUPT\",server_id=\"%s\"}";
            assertThat(value(fixture, series.formatted("0"))).isZero();
            fixture.callSuccessfully(
                    EtcdMethods.MAINTENANCE_ALARM,
                    AlarmRequest.newBuilder()
                            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                            .setAlarm(AlarmType.CORRUPT)
                            .setMemberID(memberId)
                            .build());
            assertThat(value(fixture, series.formatted("0"))).isEqualTo(1);
            assertThat(value(fixture, series.formatted("8e9e05c52164694d"))).isZero();
        }
    }

    private static double value(NodeFixture fixture, String figure) {
        return fixture.host.meters().value(figure);
    }
}
