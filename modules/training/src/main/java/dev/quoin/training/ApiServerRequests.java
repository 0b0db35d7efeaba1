package dev.quoin.training;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import java.io.IOException;

/** Creates, updates and deletes watched objects, as a Kubernetes API server does. */
final class ApiServerRequests {
    private static final ByteString PREFIX = ByteString.copyFromUtf8("/registry/");
    private static final ByteString PREFIX_END = ByteString.copyFromUtf8("/registry0");
    private static final ByteString OBJECT = ByteString.copyFromUtf8("training".repeat(500));
    private static final int ROUNDS_PER_COMPACTION = 100;

    private ApiServerRequests() {}

    static void ask(GrpcClient client, int rounds) throws IOException {
        client.subscribe(
                EtcdMethods.WATCH,
                WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(PREFIX)
                                .setRangeEnd(PREFIX_END)
                                .setPrevKv(true)
                                .setProgressNotify(true))
                        .build());
        long lease = LeaseGrantResponse.parseFrom(client.call(EtcdMethods.LEASE_GRANT, GrpcRequests.GRANT))
                .getID();
        for (int round = 0; round < rounds; round++) {
            ByteString key = PREFIX.concat(ByteString.copyFromUtf8("pods/" + round));
            RequestOp.Builder put = RequestOp.newBuilder()
                    .setRequestPut(
                            PutRequest.newBuilder().setKey(key).setValue(OBJECT).setLease(round % 2 * lease));
            RequestOp.Builder delete = RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
            long created = change(client, key, 0, put);
            long updated = change(client, key, created, put);
            long deleted = change(client, key, updated, delete);
            if (round % ROUNDS_PER_COMPACTION == 0) {
                client.attempt(
                        EtcdMethods.KV_COMPACT,
                        CompactionRequest.newBuilder().setRevision(deleted).build());
            }
        }
    }

    /** Changes a key if it has the given modification revision. Returns the store's revision. */
    private static long change(GrpcClient client, ByteString key, long revision, RequestOp.Builder change)
            throws IOException {
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        return TxnResponse.parseFrom(client.call(EtcdMethods.KV_TXN, request))
                .getHeader()
                .getRevision();
    }
}
