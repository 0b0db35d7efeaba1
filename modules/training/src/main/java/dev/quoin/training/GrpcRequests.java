package dev.quoin.training;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.StatusRequest;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.io.IOException;

/** Sends the most common gRPC requests. */
final class GrpcRequests {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");

    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
    /** A put of a Kubernetes object's size, which needs several frames and TLS records. */
    private static final PutRequest LARGE_PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("b"))
            .setValue(ByteString.copyFrom(new byte[20_000]))
            .build();

    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest LIST = GET.toBuilder()
            .setRangeEnd(ByteString.copyFromUtf8("z"))
            .setLimit(10)
            .build();
    private static final TxnRequest TXN = TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder()
                    .setKey(KEY)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.GREATER)
                    .setModRevision(0))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
            .addFailure(RequestOp.newBuilder().setRequestRange(GET))
            .build();

    /**
     * Requests a lease that outlives the training run. If the lease expired during the run, the expiry would interrupt
     * the node's idle period.
     */
    static final LeaseGrantRequest GRANT =
            LeaseGrantRequest.newBuilder().setTTL(3600).build();

    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();

    private GrpcRequests() {}

    static void ask(Member member, int rounds) throws IOException {
        try (GrpcClient client = new GrpcClient(member)) {
            for (int round = 0; round < rounds; round++) {
                client.call(EtcdMethods.KV_PUT, LARGE_PUT);
                client.call(EtcdMethods.KV_PUT, PUT.toBuilder().setPrevKv(true).build());
                client.call(EtcdMethods.KV_RANGE, LIST);
                client.call(EtcdMethods.KV_TXN, TXN);
                client.call(EtcdMethods.LEASE_GRANT, GRANT);
                client.call(EtcdMethods.MAINTENANCE_STATUS, StatusRequest.getDefaultInstance());
                client.call(EtcdMethods.KV_RANGE, GET);
                client.call(EtcdMethods.WATCH, WATCH);
            }
            ApiServerRequests.ask(client, rounds);
        }
    }
}
