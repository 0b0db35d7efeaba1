package dev.quoin.tests.scale.soak;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.LockResponse;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.Event;
import dev.quoin.protocol.rpc.Compare;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.protocol.rpc.WatchCancelRequest;
import dev.quoin.protocol.rpc.WatchCreateRequest;
import dev.quoin.protocol.rpc.WatchRequest;
import dev.quoin.protocol.rpc.WatchResponse;
import dev.quoin.tests.harness.ApiClient;
import io.grpc.stub.StreamObserver;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The calls on one client connection, which holds a lease and several watches. One thread owns a session. */
final class Session {
    private static final int KEYS = 500;
    private static final int MAX_VALUE_BYTES = 16 << 10;
    private static final int LOCKS = 4;
    private static final int SESSION_TTL = 15;
    private static final int SHORT_TTL = 2;
    private static final int WATCHED_HISTORY = 20;

    /** The prefix of keys that only the expiry of their lease deletes. */
    private static final String EXPIRING = "expiring/";

    private final Random random;
    private final ApiClient client;
    private final Tally tally;
    private final AtomicLong lastExpiry;
    private final long lease;
    private final StreamObserver<Message> watches;
    private final StreamObserver<Message> renewals;

    /** @param lastExpiry the revision of the latest expiry that any session has seen, so that each one counts once */
    Session(ApiClient client, Tally tally, AtomicLong lastExpiry, Random random) {
        this.random = random;
        this.client = client;
        this.tally = tally;
        this.lastExpiry = lastExpiry;
        LeaseGrantResponse granted = grant(SESSION_TTL);
        lease = granted.getID();
        renewals = open(EtcdMethods.LEASE_KEEP_ALIVE, response -> {
            if (((LeaseKeepAliveResponse) response).getTTL() > 0) {
                tally.succeeded(Activity.LEASE_RENEWAL);
            }
        });
        watches = open(
                EtcdMethods.WATCH,
                response -> ((WatchResponse) response).getEventsList().forEach(this::onEvent));
        long past = Math.max(1, granted.getHeader().getRevision() - WATCHED_HISTORY);
        watch(prefix("key/" + random.nextInt(1, 5)).setWatchId(1).setPrevKv(true));
        watch(prefix("key/" + random.nextInt(1, 5)).setStartRevision(past));
        watch(prefix(EXPIRING).setStartRevision(past));
        // A key that is never used again exposes index entries that outlive their watches.
        watch(WatchCreateRequest.newBuilder().setKey(bytes("unused/" + lease)).setProgressNotify(true));
    }

    /** Performs one random operation. */
    void step() {
        switch (random.nextInt(20)) {
            case 0 -> lockAndUnlock();
            case 1 -> put(bytes(EXPIRING + random.nextLong()), grant(SHORT_TTL).getID());
            case 2 -> put(bytes("session/" + lease), lease);
            case 3, 4, 5 ->
                renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            case 6 -> {
                call(
                        EtcdMethods.KV_DELETE_RANGE,
                        DeleteRangeRequest.newBuilder().setKey(key()));
                tally.succeeded(Activity.DELETE);
            }
            case 7 -> {
                range(RangeRequest.newBuilder()
                        .setKey(key())
                        .setRangeEnd(bytes("key0"))
                        .setLimit(20));
                tally.succeeded(Activity.LIST);
            }
            case 8, 9, 10 -> {
                range(RangeRequest.newBuilder().setKey(key()).setSerializable(random.nextBoolean()));
                tally.succeeded(Activity.GET);
            }
            case 11, 12, 13 -> compareAndSwap();
            default -> put(key(), 0);
        }
    }

    /** Releases the watches, the streams and the lease, as a well-behaved client does. */
    void finish() {
        watches.onNext(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(1))
                .build());
        watches.onCompleted();
        renewals.onCompleted();
        call(EtcdMethods.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(lease));
    }

    /** Requests a lock twice without waiting, so that the connection can end while it holds and awaits that lock. */
    void abandonLock() {
        ByteString name = bytes("lock/abandoned");
        for (int i = 0; i < 2; i++) {
            long holder = grant(SHORT_TTL).getID();
            client.callAsync(
                    EtcdMethods.LOCK_LOCK,
                    LockRequest.newBuilder().setName(name).setLease(holder).build());
        }
        put(key(), 0);
    }

    private void put(ByteString key, long attachedTo) {
        call(EtcdMethods.KV_PUT, randomValue(key).setLease(attachedTo));
        tally.succeeded(Activity.PUT);
    }

    private void compareAndSwap() {
        ByteString key = key();
        RangeRequest.Builder get = RangeRequest.newBuilder().setKey(key);
        RangeResponse current = range(get);
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(
                                current.getCount() == 0 ? 0 : current.getKvs(0).getModRevision()))
                .addSuccess(RequestOp.newBuilder().setRequestPut(randomValue(key)))
                .addFailure(RequestOp.newBuilder().setRequestRange(get))
                .build();
        if (client.call(EtcdMethods.KV_TXN, request, TxnResponse.class).getSucceeded()) {
            tally.succeeded(Activity.TRANSACTION);
        }
    }

    private void lockAndUnlock() {
        LockRequest request = LockRequest.newBuilder()
                .setName(bytes("lock/" + random.nextInt(LOCKS)))
                .setLease(lease)
                .build();
        LockResponse held = client.call(EtcdMethods.LOCK_LOCK, request, LockResponse.class);
        call(EtcdMethods.LOCK_UNLOCK, UnlockRequest.newBuilder().setKey(held.getKey()));
        tally.succeeded(Activity.LOCK);
    }

    /** Runs on the connection's thread. */
    private void onEvent(Event event) {
        tally.succeeded(Activity.WATCH_EVENT);
        long revision = event.getKv().getModRevision();
        if (event.getType() == Event.EventType.DELETE
                && event.getKv().getKey().startsWith(bytes(EXPIRING))
                && lastExpiry.getAndAccumulate(revision, Math::max) < revision) {
            tally.succeeded(Activity.LEASE_EXPIRY);
        }
    }

    private LeaseGrantResponse grant(int ttl) {
        return client.call(
                EtcdMethods.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setTTL(ttl).build(),
                LeaseGrantResponse.class);
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return client.call(EtcdMethods.KV_RANGE, request.build(), RangeResponse.class);
    }

    private void call(EtcdMethods method, Message.Builder request) {
        client.call(method, request.build(), Message.class);
    }

    private void watch(WatchCreateRequest.Builder request) {
        watches.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
    }

    private StreamObserver<Message> open(EtcdMethods method, Consumer<Message> responses) {
        return client.open(method, new StreamObserver<>() {
            @Override
            public void onNext(Message response) {
                responses.accept(response);
            }

            @Override
            public void onError(Throwable error) {
                // Most streams end this way, when their session disconnects.
            }

            @Override
            public void onCompleted() {}
        });
    }

    private ByteString key() {
        return bytes("key/" + random.nextInt(KEYS));
    }

    private PutRequest.Builder randomValue(ByteString key) {
        byte[] value = new byte[random.nextInt(MAX_VALUE_BYTES)];
        random.nextBytes(value);
        return PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value));
    }

    private static WatchCreateRequest.Builder prefix(String prefix) {
        return WatchCreateRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(bytes(prefix + "~"));
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
