package dev.quoin.benchmarks.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.benchmarks.http2.GrpcCall;
import dev.quoin.protocol.health.HealthCheckRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;

/** Creates the operations that make up the workloads. */
final class Requests {
    private static final int LEASE_SECONDS = 3600;

    private final LoadShape shape;

    Requests(LoadShape shape) {
        this.shape = shape;
    }

    Operation put(int weight) {
        return operation(EtcdMethods.KV_PUT, putOf(0), weight, 1, 0);
    }

    /** Returns a put whose keys have an additional prefix. */
    Operation putUnder(String prefix) {
        ByteString key = ByteString.copyFromUtf8(prefix).concat(RequestTemplate.keyMark(0));
        return operation(EtcdMethods.KV_PUT, putOf(0).toBuilder().setKey(key).build(), 1, 1, 0);
    }

    Operation get(boolean serializable, int weight) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(RequestTemplate.keyMark(0))
                .setSerializable(serializable)
                .build();
        return operation(EtcdMethods.KV_RANGE, request, weight, 1, minResponseSize(1));
    }

    /** Returns a get of the first key, regardless of the key that the phase chooses. */
    Operation getFirst(int weight) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(KeySpace.keyString(0)).build();
        return operation(EtcdMethods.KV_RANGE, request, weight, 1, minResponseSize(1));
    }

    /** Returns a health check, which does no work on the server. */
    Operation health() {
        return operation(EtcdMethods.HEALTH_CHECK, HealthCheckRequest.getDefaultInstance(), 1, 1, 0);
    }

    Operation list(EtcdMethods method, int weight) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(RequestTemplate.keyMark(0))
                .setRangeEnd(RequestTemplate.keyMark(shape.listKeys()))
                .build();
        return operation(method, request, weight, shape.listKeys(), minResponseSize(shape.listKeys()));
    }

    /** Returns a request for the first page of a list. */
    Operation page(int of, int limit, int weight) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(RequestTemplate.keyMark(0))
                .setRangeEnd(RequestTemplate.keyMark(of))
                .setLimit(limit)
                .build();
        return operation(EtcdMethods.KV_RANGE, request, weight, of, minResponseSize(limit));
    }

    /** Returns an operation that grants a lease whose TTL is longer than the run. */
    Operation grant(int weight) {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        return operation(EtcdMethods.LEASE_GRANT, request, weight, 1, 0);
    }

    /** Returns a guarded update like kube-apiserver's: put if the comparison succeeds, otherwise get. */
    Operation update(int weight) {
        ByteString key = RequestTemplate.keyMark(0);
        Compare exists = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(0)
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(exists)
                .addSuccess(RequestOp.newBuilder().setRequestPut(putOf(0)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        return operation(EtcdMethods.KV_TXN, request, weight, 1, 0);
    }

    /** Returns a transaction that puts consecutive keys. */
    Operation fill(int batch) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (int i = 0; i < batch; i++) {
            request.addSuccess(RequestOp.newBuilder().setRequestPut(putOf(i)));
        }
        return operation(EtcdMethods.KV_TXN, request.build(), 1, batch, 0);
    }

    private PutRequest putOf(long offset) {
        return PutRequest.newBuilder()
                .setKey(RequestTemplate.keyMark(offset))
                .setValue(RequestTemplate.valueMark(shape.valueBytes()))
                .build();
    }

    private long minResponseSize(long keys) {
        return GrpcCall.PREFIX_BYTES + keys * (KeySpace.KEY_BYTES + shape.valueBytes());
    }

    private Operation operation(EtcdMethods method, MessageLite message, int weight, long span, long minResponseBytes) {
        return new Operation(
                method, new RequestTemplate(message, shape.valueBytes()), weight, span, minResponseBytes, null);
    }
}
