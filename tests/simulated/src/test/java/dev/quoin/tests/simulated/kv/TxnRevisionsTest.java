package dev.quoin.tests.simulated.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.RecordedCall;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AlarmRequest;
import dev.quoin.protocol.rpc.AlarmType;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.simulated.fixture.NodeFixture;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a writing transaction whose revision is unavailable stays out of the log. A member that is rolled back to
 * etcd 3.5 or 3.6 would apply its writes.
 */
class TxnRevisionsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

    private final NodeFixture member = new NodeFixture();

    /** Leaves the revisions 2 and 3 available. */
    @BeforeEach
    void writeAndCompact() {
        member.callSuccessfully(EtcdMethods.KV_PUT, PUT);
        member.callSuccessfully(EtcdMethods.KV_PUT, PUT);
        member.callSuccessfully(
                EtcdMethods.KV_COMPACT,
                CompactionRequest.newBuilder().setRevision(2).build());
        member.log().commands.clear();
    }

    @AfterEach
    void close() {
        member.close();
    }

    @ParameterizedTest
    @CsvSource({"-1,COMPACTED", "1,COMPACTED", "4,FUTURE_REV"})
    void unavailableRevisionIsNotProposed(long revision, EtcdError error) {
        assertNotProposed(call(readAndPut(revision)), error);
    }

    @ParameterizedTest
    @CsvSource({"NOSPACE,NO_SPACE", "CORRUPT,CORRUPT"})
    void alarmDecidesError(AlarmType alarm, EtcdError error) {
        member.callSuccessfully(
                EtcdMethods.MAINTENANCE_ALARM,
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setAlarm(alarm)
                        .build());
        member.log().commands.clear();
        assertNotProposed(call(readAndPut(99)), error);
    }

    @Test
    void onlySelectedBranchCounts() {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(KEY).setVersion(2))
                .addSuccess(put(PUT))
                .addFailure(read(99))
                .addFailure(put(PUT));
        assertThat(call(txn).text()).isEmpty();

        member.log().commands.clear();
        assertNotProposed(call(txn), EtcdError.FUTURE_REV);
    }

    @Test
    void earlierOperationDecidesError() {
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addSuccess(put(PUT.toBuilder().setLease(7).build()))
                .addSuccess(read(99));
        assertNotProposed(call(txn), EtcdError.LEASE_NOT_FOUND);
    }

    @Test
    void requestSizeDecidesError() {
        PutRequest large = PUT.toBuilder()
                .setValue(ByteString.copyFrom(new byte[1_600_000]))
                .build();
        assertNotProposed(
                call(TxnRequest.newBuilder().addSuccess(read(99)).addSuccess(put(large))), EtcdError.REQUEST_TOO_LARGE);
    }

    @Test
    void laggingMemberAcceptsRevisionThatItHasNotApplied() {
        RecordedCall call =
                callWhileBehind(readAndPut(4), InternalRaftRequest.newBuilder().setPut(PUT));
        assertThat(call.isOk()).isTrue();
    }

    @Test
    void laggingMemberSeesCompactionThatItHasNotApplied() {
        RecordedCall call = callWhileBehind(
                readAndPut(2),
                InternalRaftRequest.newBuilder()
                        .setCompaction(CompactionRequest.newBuilder().setRevision(3)));
        assertNotProposed(call, EtcdError.COMPACTED);
    }

    @Test
    void transactionWithoutRevisionNeedsNoBarrier() {
        member.log().holdBarriers();
        assertThat(call(readAndPut(0)).isOk()).isTrue();
    }

    private void assertNotProposed(RecordedCall call, EtcdError error) {
        assertThat(member.log().commands).as("proposed entries").isEmpty();
        assertThat(call.text()).isEqualTo(error.text());
    }

    private RecordedCall call(TxnRequest.Builder txn) {
        return member.call(EtcdMethods.KV_TXN, txn.build());
    }

    private RecordedCall callWhileBehind(TxnRequest.Builder txn, InternalRaftRequest.Builder missed) {
        member.log().holdBarriers();
        RecordedCall call = member.begin(EtcdMethods.KV_TXN, txn.build());
        member.host.simulation().runFor(Duration.ofMillis(100));
        member.log().apply(missed.setID(1));
        member.log().releaseBarriers();
        member.run("the transaction ends", call::isEnded);
        return call;
    }

    private static TxnRequest.Builder readAndPut(long revision) {
        return TxnRequest.newBuilder().addSuccess(read(revision)).addSuccess(put(PUT));
    }

    private static RequestOp.Builder read(long revision) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(KEY).setRevision(revision));
    }

    private static RequestOp.Builder put(PutRequest put) {
        return RequestOp.newBuilder().setRequestPut(put);
    }
}
