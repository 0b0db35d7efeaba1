package dev.quoin.tests.torture.traffic;

import com.google.protobuf.ByteString;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.lock.LockRequest;
import dev.quoin.protocol.lock.LockResponse;
import dev.quoin.protocol.lock.UnlockRequest;
import dev.quoin.protocol.method.EtcdMethods;

/** Clients that compete for one lock through the Lock service. */
final class Locks {
    static final String PREFIX = "lock/";
    static final String EXPIRED = "mutex: session is expired";

    private Locks() {}

    /** Acquires the lock, holds it briefly, and releases it. */
    static void use(Session session) {
        Contender contender = new Contender(session, PREFIX);
        LockRequest request = LockRequest.newBuilder()
                .setName(Requests.bytes("lock"))
                .setLease(contender.lease.id())
                .build();
        contender.lease.unlessEnded(() -> {
            LockResponse response = contender.win(
                    EtcdMethods.LOCK_LOCK,
                    request,
                    ByteString.EMPTY,
                    LockResponse.class,
                    EtcdError.LEASE_NOT_FOUND.text(),
                    EXPIRED);
            session.judge.acknowledged(
                    response.getHeader().getRevision(),
                    checkers -> checkers.operations().lock(contender.began, request, response));
            contender.hold();
            contender.release(
                    EtcdMethods.LOCK_UNLOCK,
                    UnlockRequest.newBuilder().setKey(contender.key).build());
        });
    }
}
