package dev.quoin.tests.simulated.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.audit.AuditHook;
import dev.quoin.core.fixture.Nesting;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.watch.WatchOptions;
import dev.quoin.node.FeatureOptions;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmRequest.AlarmAction;
import dev.quoin.protocol.rpc.AlarmResponse;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.DefragmentRequest;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an automatic alarm clears itself, and that a manual alarm stays until an operator clears it. */
class QuotaAlarmTest {
    private static final FeatureOptions SMALL = new FeatureOptions(
            RequestOptions.DEFAULT,
            LeaseOptions.DEFAULT,
            WatchOptions.DEFAULT,
            new StoreOptions(1 << 20, 10_000, 16L << 20, Duration.ofSeconds(10), Duration.ZERO),
            ClusterOptions.DEFAULT,
            CorruptionOptions.DEFAULT,
            CompactionOptions.OFF);

    @Test
    void manualAlarmStaysActive() throws Exception {
        try (NodeFixture fixture = new NodeFixture()) {
            alarm(fixture, AlarmAction.ACTIVATE);
            fixture.host.simulation().runFor(Duration.ofSeconds(10));
            RecordedCall refused = put(fixture, 10);
            assertThat(refused.status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
            assertThat(refused.text()).isEqualTo("etcdserver: mvcc: database space exceeded");
            alarm(fixture, AlarmAction.DEACTIVATE);
            assertThat(put(fixture, 10).status()).isEqualTo(StatusCode.OK);
        }
    }

    @Test
    void alarmRejectsOnlyTransactionsWithPutAtAnyDepth() throws Exception {
        ByteString key = ByteString.copyFromUtf8("k");
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key))
                .build();
        RequestOp delete = RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key.concat(key)))
                .build();
        try (NodeFixture fixture = new NodeFixture()) {
            alarm(fixture, AlarmAction.ACTIVATE);
            for (Nesting position : Nesting.all(1, 3)) {
                for (TxnRequest adds : List.of(position.txn(put), position.txn(delete, put))) {
                    assertThat(fixture.call(EtcdMethods.KV_TXN, adds).text())
                            .as("put at %s", position)
                            .isEqualTo("etcdserver: mvcc: database space exceeded");
                }
                assertThat(fixture.call(EtcdMethods.KV_TXN, position.txn(delete))
                                .status())
                        .as("deletion at %s", position)
                        .isEqualTo(StatusCode.OK);
            }
        }
    }

    @Test
    void automaticAlarmClearsWhenSpaceIsFreed() throws Exception {
        try (NodeFixture fixture = new NodeFixture(SMALL, AuditHook.NONE)) {
            while (put(fixture, 100_000).status() == StatusCode.OK) {
                fixture.host.simulation().runFor(Duration.ofMillis(300));
            }
            fixture.host.simulation().runFor(Duration.ofSeconds(1));
            assertThat(alarm(fixture, AlarmAction.GET).getAlarmsCount()).isEqualTo(1);
            long revision = DeleteRangeResponse.parseFrom(fixture.callSuccessfully(
                            EtcdMethods.KV_DELETE_RANGE,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("k"))
                                    .build()))
                    .getHeader()
                    .getRevision();
            fixture.callSuccessfully(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder()
                            .setRevision(revision)
                            .setPhysical(true)
                            .build());
            fixture.host.simulation().runFor(Duration.ofSeconds(1));
            assertThat(alarm(fixture, AlarmAction.GET).getAlarmsCount()).isZero();
            assertThat(put(fixture, 10).status()).isEqualTo(StatusCode.OK);
        }
    }

    /**
     * An operator's script may delete, compact, defragment and clear the alarm without waiting between the commands.
     */
    @Test
    void cleanupSucceedsWithoutPausesBetweenSteps() throws Exception {
        try (NodeFixture fixture = new NodeFixture(SMALL, AuditHook.NONE)) {
            while (put(fixture, 100_000).status() == StatusCode.OK) {
                fixture.host.simulation().runFor(Duration.ofMillis(30));
            }
            assertThat(alarm(fixture, AlarmAction.GET).getAlarmsCount()).isEqualTo(1);
            long revision = DeleteRangeResponse.parseFrom(fixture.callSuccessfully(
                            EtcdMethods.KV_DELETE_RANGE,
                            DeleteRangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("k"))
                                    .build()))
                    .getHeader()
                    .getRevision();
            fixture.callSuccessfully(
                    EtcdMethods.KV_COMPACT,
                    CompactionRequest.newBuilder().setRevision(revision).build());
            fixture.callSuccessfully(EtcdMethods.MAINTENANCE_DEFRAGMENT, DefragmentRequest.getDefaultInstance());
            alarm(fixture, AlarmAction.DEACTIVATE);
            assertThat(put(fixture, 10).status()).isEqualTo(StatusCode.OK);
        }
    }

    /** Clearing the alarm frees no space. */
    @Test
    void clearedAlarmReturnsWhileQuotaIsExceeded() throws Exception {
        try (NodeFixture fixture = new NodeFixture(SMALL, AuditHook.NONE)) {
            while (put(fixture, 100_000).status() == StatusCode.OK) {
                fixture.host.simulation().runFor(Duration.ofMillis(30));
            }
            alarm(fixture, AlarmAction.DEACTIVATE);
            assertThat(alarm(fixture, AlarmAction.GET).getAlarmsCount()).isEqualTo(1);
            assertThat(put(fixture, 10).status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        }
    }

    /** If an operator raises an alarm that the member has already raised automatically, it becomes a manual alarm. */
    @Test
    void automaticAlarmRaisedAgainManuallyStaysActive() throws Exception {
        try (NodeFixture fixture = new NodeFixture(SMALL, AuditHook.NONE)) {
            while (put(fixture, 100_000).status() == StatusCode.OK) {
                fixture.host.simulation().runFor(Duration.ofMillis(300));
            }
            fixture.host.simulation().runFor(Duration.ofSeconds(1));
            alarm(fixture, AlarmAction.ACTIVATE);
            fixture.callSuccessfully(
                    EtcdMethods.KV_DELETE_RANGE,
                    DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .build());
            fixture.host.simulation().runFor(Duration.ofSeconds(2));
            assertThat(alarm(fixture, AlarmAction.GET).getAlarmsCount()).isEqualTo(1);
        }
    }

    private static RecordedCall put(NodeFixture fixture, int bytes) {
        return fixture.call(
                EtcdMethods.KV_PUT,
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[bytes]))
                        .build());
    }

    private static AlarmResponse alarm(NodeFixture fixture, AlarmAction action) throws Exception {
        return AlarmResponse.parseFrom(fixture.callSuccessfully(
                EtcdMethods.MAINTENANCE_ALARM,
                AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(NodeFixture.IDENTITY.memberId())
                        .setAlarm(AlarmType.NOSPACE)
                        .build()));
    }
}
