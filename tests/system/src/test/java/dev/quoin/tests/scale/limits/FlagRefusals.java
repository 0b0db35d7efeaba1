package dev.quoin.tests.scale.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;

/** The steps that go beyond a fixed or configured limit. After each refusal, the member must still serve clients. */
record FlagRefusals(MeasuredMember member) {
    static final int MAX_CONNECTIONS = 20;
    static final int QUOTA_BYTES = 8 << 20;

    private static final int MAX_KEY_BYTES = 65_525;
    private static final int MAX_REQUEST_BYTES = 1536 << 10;
    private static final int MAX_TXN_OPS = 128;

    String keySize() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(Scale.bytes("k".repeat(MAX_KEY_BYTES)));
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(put.getKey());
        member.calls().call(EtcdMethods.KV_PUT, put.build());
        member.calls().call(EtcdMethods.KV_DELETE_RANGE, delete.build());
        ByteString tooLong = Scale.bytes("k".repeat(100_000));
        member.calls().call(EtcdMethods.KV_DELETE_RANGE, delete.setKey(tooLong).build());
        return refused(
                member.calls().refusal(EtcdMethods.KV_PUT, put.setKey(tooLong).build()),
                "etcdserver: request is too large: the key has 100000 bytes, counting zero bytes twice; the limit is "
                        + MAX_KEY_BYTES);
    }

    String valueSize() {
        member.calls().call(EtcdMethods.KV_PUT, put(0, MAX_REQUEST_BYTES - 1024));
        return refused(
                member.calls().refusal(EtcdMethods.KV_PUT, put(0, MAX_REQUEST_BYTES)),
                "etcdserver: request is too large");
    }

    String operations() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < MAX_TXN_OPS; i++) {
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(i, 1)));
        }
        member.calls().call(EtcdMethods.KV_TXN, txn.build());
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(MAX_TXN_OPS, 1)));
        return refused(
                member.calls().refusal(EtcdMethods.KV_TXN, txn.build()),
                "etcdserver: too many operations in txn request");
    }

    String connections() {
        member.calls().assertServing();
        List<Calls> connections = new ArrayList<>();
        try (Calls extra = member.connect()) {
            OtherSteps.connect(member, MAX_CONNECTIONS - 1, connections);
            Status status = extra.refusal(EtcdMethods.HEALTH_CHECK, HealthCheckRequest.getDefaultInstance());
            assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            member.calls().assertServing();
            return "the connection is closed";
        } finally {
            connections.forEach(Calls::close);
        }
    }

    /** Must run last, because the member refuses writes afterwards. */
    String quota() {
        Status status = member.calls()
                .callUntilError(EtcdMethods.KV_PUT, 100_000, 1, i -> put(i, 64 << 10))
                .error();
        assertThat(status.getDescription()).isEqualTo("etcdserver: mvcc: database space exceeded");
        assertThat(member.calls().count(Scale.allKeys())).isPositive();
        return status.getDescription();
    }

    private String refused(Status status, String expected) {
        assertThat(status.getDescription()).isEqualTo(expected);
        member.calls().assertServing();
        return expected;
    }

    private static PutRequest put(int key, int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(Scale.key(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }
}
