package dev.quoin.tests.torture.traffic;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.LockResponse;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.lock.UnlockResponse;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import java.time.Duration;

/** Clients that compete for one lock through the Lock service. */
final class Locks {
    static final String PREFIX = "lock/";

    private static final long TTL_SECONDS = 5;
    private static final String EXPIRED = "mutex: session is expired";

    private Locks() {}

    /** Acquires the lock and holds it briefly. Usually releases it, and sometimes lets its lease expire. */
    static void use(Session session) {
        Lease lease = new Lease(session, PREFIX, TTL_SECONDS);
        ByteString key = Requests.bytes(PREFIX + Long.toHexString(lease.id()));
        // The member writes the key on the client's behalf, and deletes it if the call fails.
        session.begin(InternalRaftRequest.newBuilder()
                .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build());
        long began = session.begin(InternalRaftRequest.newBuilder()
                .setPut(PutRequest.newBuilder().setKey(key).setLease(lease.id()))
                .build());
        LockRequest request = LockRequest.newBuilder()
                .setName(Requests.bytes("lock"))
                .setLease(lease.id())
                .build();
        lease.unlessEnded(() -> {
            LockResponse response = session.call(
                    EtcdMethods.LOCK_LOCK, request, LockResponse.class, EtcdError.LEASE_NOT_FOUND.text(), EXPIRED);
            session.judge.acknowledged(
                    response.getHeader().getRevision(),
                    checkers -> checkers.operations().lock(began, request, response));
            session.journal.sleep(Duration.ofMillis(session.random.nextInt(200)));
            if (session.random.nextInt(40) > 0) {
                session.call(
                        EtcdMethods.LOCK_UNLOCK,
                        UnlockRequest.newBuilder().setKey(key).build(),
                        UnlockResponse.class);
            }
        });
    }
}
