package dev.quoin.tests.compat.record;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Concurrent clients that send every kind of write to a few shared keys. */
final class MixedLoad {
    static final String VALUE = "a secret of number ";
    static final String LAST_KEY = "the last key";
    private static final int CLIENTS = 8;
    private static final int REQUESTS = 150;
    private static final int KEYS = 20;

    private MixedLoad() {}

    /** Runs the load and waits for all responses. */
    static void on(Node node) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                SplittableRandom random = new SplittableRandom(i);
                clients.add(threads.submit(() -> run(node, random)));
            }
            for (Future<?> client : clients) {
                client.get();
            }
        }
        try (ApiClient client = node.client()) {
            PutRequest last = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(LAST_KEY))
                    .build();
            client.call(EtcdMethods.KV_PUT, last, Message.class);
        }
    }

    private static void run(Node node, SplittableRandom random) {
        try (ApiClient client = node.client()) {
            long lease = 0;
            for (int i = 0; i < REQUESTS; i++) {
                switch (random.nextInt(10)) {
                    case 0 -> client.call(EtcdMethods.KV_DELETE_RANGE, delete(random), Message.class);
                    case 1, 2, 3 -> client.call(EtcdMethods.KV_TXN, txn(random), Message.class);
                    case 4 -> {
                        if (lease != 0) {
                            LeaseRevokeRequest revoke =
                                    LeaseRevokeRequest.newBuilder().setID(lease).build();
                            client.call(EtcdMethods.LEASE_REVOKE, revoke, Message.class);
                        }
                        LeaseGrantRequest grant =
                                LeaseGrantRequest.newBuilder().setTTL(600).build();
                        lease = client.call(EtcdMethods.LEASE_GRANT, grant, LeaseGrantResponse.class)
                                .getID();
                    }
                    default -> client.call(EtcdMethods.KV_PUT, put(random, lease), Message.class);
                }
            }
        }
    }

    private static ByteString key(SplittableRandom random) {
        return ByteString.copyFromUtf8("key" + random.nextInt(KEYS));
    }

    private static PutRequest put(SplittableRandom random, long lease) {
        return PutRequest.newBuilder()
                .setKey(key(random))
                .setValue(ByteString.copyFromUtf8(VALUE + random.nextInt(3)))
                .setLease(lease)
                .build();
    }

    private static DeleteRangeRequest delete(SplittableRandom random) {
        return DeleteRangeRequest.newBuilder().setKey(key(random)).build();
    }

    /** Returns a transaction whose outcome depends on the other clients' writes. */
    private static TxnRequest txn(SplittableRandom random) {
        PutRequest put = put(random, 0);
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(put.getKey())
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(put.getValue()))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete(random)))
                .addFailure(RequestOp.newBuilder().setRequestPut(put))
                .build();
    }
}
