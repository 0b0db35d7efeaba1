package dev.quoin.ctl.command.lock;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.client.Client;
import dev.quoin.ctl.client.Deadline;
import dev.quoin.ctl.client.RpcException;
import dev.quoin.ctl.client.Watches;
import dev.quoin.ctl.command.kv.KeyRange;
import dev.quoin.ctl.text.Bytes;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.*;
import dev.quoin.protocol.rpc.Compare.CompareTarget;
import dev.quoin.protocol.rpc.RangeRequest.SortOrder;
import dev.quoin.protocol.rpc.RangeRequest.SortTarget;
import java.util.concurrent.CompletableFuture;

/**
 * The queue of waiters for a lock or an election. The queue consists of the keys under one name, ordered by create
 * revision. The owner of the oldest key holds the lock or is the leader. Each of the remaining waiters watches the key
 * just before its own. etcd's clients use the same key layout, so they can share a queue with this tool.
 */
final class Queue {
    private final Client client;
    private final KeyRange range;
    private final ByteString key;
    private final long lease;
    private long revision;

    /**
     * Creates this session's view of a queue.
     *
     * @param name the name of the lock or election, as a byte string
     */
    Queue(Client client, String name, Session session) {
        this.client = client;
        this.range = KeyRange.prefix(name + "/");
        this.lease = session.lease();
        this.key = Bytes.of(name + "/" + Long.toHexString(lease));
    }

    ByteString key() {
        return key;
    }

    /** Adds this session's key to the end of the queue, unless it already exists. */
    ResponseHeader enter(ByteString value, Deadline limit) throws RpcException {
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
        RequestOp get = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key))
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(created(0))
                .addSuccess(put)
                .addFailure(get)
                .build();
        TxnResponse response = client.call(EtcdMethods.KV_TXN, request, TxnResponse.class, limit);
        revision = response.getSucceeded()
                ? response.getHeader().getRevision()
                : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        return response.getHeader();
    }

    private Compare created(long at) {
        return Compare.newBuilder()
                .setTarget(CompareTarget.CREATE)
                .setKey(key)
                .setCreateRevision(at)
                .build();
    }

    /**
     * Waits until this session's key is the oldest in the queue, or until {@code stop} completes. Returns true if the
     * key is the oldest, and false if {@code stop} completed first. If the key is already the oldest at the start, the
     * result is true even if {@code stop} is complete. The caller must leave the queue afterward, whatever the result.
     */
    boolean waitForTurn(CompletableFuture<?> stop) throws RpcException {
        RangeRequest newestOlder = RangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setSortOrder(SortOrder.DESCEND)
                .setSortTarget(SortTarget.CREATE)
                .setLimit(1)
                .setMaxCreateRevision(revision - 1)
                .build();
        do {
            RangeResponse older = client.call(EtcdMethods.KV_RANGE, newestOlder, RangeResponse.class, Deadline.none());
            if (older.getKvsCount() == 0) {
                return true;
            }
            if (!stop.isDone()) {
                waitForDelete(older.getKvs(0), older.getHeader().getRevision(), stop);
            }
        } while (!stop.isDone());
        return false;
    }

    private void waitForDelete(KeyValue before, long from, CompletableFuture<?> stop) throws RpcException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(before.getKey())
                .setStartRevision(from)
                .build();
        try (Watches watches = new Watches(client)) {
            watches.add(request, event -> {
                boolean gone = event.response().getEventsList().stream()
                        .anyMatch(each -> each.getType() == Event.EventType.DELETE);
                if (gone) {
                    watches.close();
                }
            });
            stop.thenRun(watches::close);
            watches.run();
        }
    }

    /** Deletes this session's key if its create revision is unchanged. */
    void leave(Deadline limit) throws RpcException {
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(created(revision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
                .build();
        client.call(EtcdMethods.KV_TXN, request, TxnResponse.class, limit);
    }
}
