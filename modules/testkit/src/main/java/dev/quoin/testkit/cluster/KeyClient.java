package dev.quoin.testkit.cluster;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.CompactionRequest;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.HashKVRequest;
import dev.quoin.protocol.rpc.HashKVResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.testkit.history.Operations;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client that sends puts, deletes, transactions, reads, compactions and hash requests. It uses few keys, so that
 * clients conflict.
 */
final class KeyClient extends Client {
    static final int KEYS = 12;

    /** Three values with this suffix fill more than one page of a watch response. */
    static final String PADDING = "x".repeat(24 << 10);

    private static final int HASH_EVERY = 16;

    private final Operations operations;
    private final Map<String, Long> seen = new HashMap<>();
    private int puts;

    KeyClient(World world, int number) {
        super(world, "kv" + number);
        this.operations = world.checks.operations;
    }

    @Override
    void next() {
        ClusterMember member = member();
        if (member == null) {
            scheduleNext();
            return;
        }
        int dice = random.nextInt(100);
        if (dice < 32) {
            put(member);
        } else if (dice < 42) {
            delete(member);
        } else if (dice < 60) {
            txn(member);
        } else if (dice < 88) {
            range(member);
        } else if (dice < 92) {
            compact(member);
        } else {
            hash(member);
        }
    }

    private ByteString key() {
        return ByteString.copyFromUtf8(key(random.nextInt(KEYS)));
    }

    static String key(int number) {
        return "k" + (char) ('a' + number);
    }

    private ByteString value() {
        return ByteString.copyFromUtf8(name + "-" + ++puts);
    }

    private void put(ClusterMember member) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(key())
                .setValue(value())
                .setPrevKv(random.nextBoolean())
                .build();
        long began = operations.begin();
        Object process = member.processKey();
        send(member, EtcdMethods.KV_PUT, request, reply -> {
            if (reply.isOk()) {
                PutResponse response = reply.as(PutResponse.parser());
                operations.put(began, request, response);
                recordRevision(member, process, response.getHeader().getRevision());
                seen.put(request.getKey().toStringUtf8(), response.getHeader().getRevision());
            }
        });
    }

    private void delete(ClusterMember member) {
        ByteString key = key();
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(random.nextInt(3) == 0 ? rangeEnd(key, width()) : ByteString.EMPTY)
                .setPrevKv(random.nextBoolean())
                .build();
        long began = operations.begin();
        Object process = member.processKey();
        send(member, EtcdMethods.KV_DELETE_RANGE, request, reply -> {
            if (reply.isOk()) {
                DeleteRangeResponse response = reply.as(DeleteRangeResponse.parser());
                operations.delete(began, request, response);
                recordRevision(member, process, response.getHeader().getRevision());
            }
        });
    }

    /** Chooses the number of keys for a request that changes several. */
    private int width() {
        return world.scenario == Scenario.LARGE_REQUESTS || random.nextInt(4) == 0 ? random.nextInt(2, KEYS) : 2;
    }

    private static ByteString keyAfter(ByteString key, int distance) {
        return ByteString.copyFromUtf8(key((key.byteAt(1) - 'a' + distance) % KEYS));
    }

    private static ByteString rangeEnd(ByteString key, int width) {
        return ByteString.copyFrom(new byte[] {key.byteAt(0), (byte) (key.byteAt(1) + width)});
    }

    private void addPuts(TxnRequest.Builder txn, ByteString key, boolean padded) {
        int width = padded ? 5 : width();
        for (int i = 1; i < width; i++) {
            ByteString value = padded ? value().concat(ByteString.copyFromUtf8(PADDING)) : value();
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(
                            PutRequest.newBuilder().setKey(keyAfter(key, i)).setValue(value)));
        }
    }

    private void txn(ClusterMember member) {
        ByteString key = key();
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(seen.getOrDefault(key.toStringUtf8(), 0L)))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value())))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)));
        if (world.scenario == Scenario.LARGE_REQUESTS) {
            txn.clearCompare();
            addPuts(txn, key, random.nextInt(50) == 0);
        } else if (random.nextInt(3) == 0) {
            addPuts(txn, key, false);
        }
        TxnRequest request = txn.build();
        long began = operations.begin();
        Object process = member.processKey();
        send(member, EtcdMethods.KV_TXN, request, reply -> {
            if (reply.isOk()) {
                TxnResponse response = reply.as(TxnResponse.parser());
                operations.txn(began, request, response);
                recordRevision(member, process, response.getHeader().getRevision());
                recordModRevision(key, response);
            }
        });
    }

    private void recordModRevision(ByteString key, TxnResponse response) {
        long revision = response.getSucceeded()
                ? response.getHeader().getRevision()
                : response.getResponses(0).getResponseRange().getKvsList().stream()
                        .mapToLong(KeyValue::getModRevision)
                        .findFirst()
                        .orElse(0);
        seen.put(key.toStringUtf8(), revision);
    }

    private void range(ClusterMember member) {
        boolean all = random.nextInt(3) == 0;
        long current = world.checks.ledger.store().revision();
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(all ? ByteString.copyFromUtf8("k") : key())
                .setRangeEnd(all ? ByteString.copyFromUtf8("l") : ByteString.EMPTY)
                .setLimit(random.nextInt(4) == 0 ? 1 + random.nextInt(5) : 0)
                .setSerializable(random.nextInt(3) == 0)
                .setRevision(random.nextInt(6) == 0 ? 1 + random.nextLong(current) : 0)
                .build();
        long began = request.getSerializable() ? member.seenRevision() : operations.begin();
        Object process = member.processKey();
        send(member, EtcdMethods.KV_RANGE, request, reply -> {
            if (reply.isOk()) {
                RangeResponse response = reply.as(RangeResponse.parser());
                operations.range(began, request, response);
                recordRevision(member, process, response.getHeader().getRevision());
            }
        });
    }

    private static void recordRevision(ClusterMember member, @Nullable Object process, long revision) {
        if (process != null) {
            member.recordRevision(process, revision);
        }
    }

    private void compact(ClusterMember member) {
        long current = world.checks.ledger.store().revision();
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(Math.max(1, current - random.nextInt(60)))
                .setPhysical(random.nextInt(4) == 0)
                .build();
        send(member, EtcdMethods.KV_COMPACT, request, reply -> {});
    }

    /** Requests a hash, usually at a revision that other clients also request. */
    private void hash(ClusterMember member) {
        long current = world.checks.ledger.store().revision();
        HashKVRequest request = HashKVRequest.newBuilder()
                .setRevision(random.nextInt(4) == 0 ? 0 : Math.max(1, current - current % HASH_EVERY))
                .build();
        send(member, EtcdMethods.MAINTENANCE_HASH_KV, request, reply -> {
            if (reply.isOk()) {
                world.checks.states.hash(member.name(), reply.as(HashKVResponse.parser()));
            }
        });
    }
}
