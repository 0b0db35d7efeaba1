package dev.quoin.tests.torture.traffic;

import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.mvcc.KeyValue;
import dev.quoin.protocol.rpc.LeaseGrantRequest;
import dev.quoin.protocol.rpc.LeaseGrantResponse;
import dev.quoin.protocol.rpc.LeaseKeepAliveRequest;
import dev.quoin.protocol.rpc.LeaseKeepAliveResponse;
import dev.quoin.protocol.rpc.LeaseRevokeRequest;
import dev.quoin.protocol.rpc.LeaseRevokeResponse;
import dev.quoin.protocol.rpc.LeaseTimeToLiveRequest;
import dev.quoin.protocol.rpc.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.util.List;

/** A lease of one session. The judge learns every promise that a member makes about the lease, and its end. */
final class Lease {
    static final String PREFIX = "lease/";

    private final Session session;
    private final long id = Requests.nextId();
    private final String prefix;
    private boolean ended;

    /** Grants a lease whose keys will start with {@code keys}, followed by the lease's ID. */
    Lease(Session session, String keys, long ttlSeconds) {
        this.session = session;
        this.prefix = keys + id + "/";
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds).build();
        session.begin(InternalRaftRequest.newBuilder().setLeaseGrant(request).build());
        long requested = session.journal.now();
        promised(
                requested,
                session.call(EtcdMethods.LEASE_GRANT, request, LeaseGrantResponse.class)
                        .getTTL());
    }

    /** Uses a short lease for a few seconds, and then revokes it or lets it expire. */
    static void use(Session session) {
        int ttl = session.random.nextInt(2, 7);
        Lease lease = new Lease(session, PREFIX, ttl);
        session.attempt(() -> lease.attach(0, 20));
        for (int step = session.random.nextInt(8); step > 0 && !lease.ended; step--) {
            session.journal.sleep(Duration.ofMillis(session.random.nextInt(ttl * 600)));
            switch (session.random.nextInt(4)) {
                case 0 -> session.attempt(() -> lease.attach(session.random.nextInt(4), 20));
                case 1 -> session.attempt(lease::checkRemainingTime);
                default -> session.attempt(lease::renew);
            }
        }
        if (session.random.nextBoolean()) {
            lease.revoke();
        }
    }

    long id() {
        return id;
    }

    String prefix() {
        return prefix;
    }

    /** Puts a key with this lease, unless the lease has ended. */
    void attach(int key, int size) {
        unlessEnded(
                () -> session.put(Requests.put(prefix + key, size).setLease(id).build()));
    }

    /** Revokes the lease, unless it has ended. Its keys must be gone at the revision of the response. */
    void revoke() {
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        session.begin(InternalRaftRequest.newBuilder().setLeaseRevoke(request).build());
        unlessEnded(() -> {
            long revision = session.call(
                            EtcdMethods.LEASE_REVOKE,
                            request,
                            LeaseRevokeResponse.class,
                            EtcdError.LEASE_NOT_FOUND.text())
                    .getHeader()
                    .getRevision();
            session.judge.acknowledged(revision, checkers -> {
                List<KeyValue> left = checkers.ledger().store().range(Requests.prefix(prefix), revision);
                session.journal.require(
                        left.isEmpty(),
                        () -> "lease " + id + " was revoked at " + revision + ", but has keys: " + left);
            });
        });
    }

    /** Runs calls that need the lease, and records its end if a member does not find it. */
    void unlessEnded(Runnable calls) {
        try {
            calls.run();
        } catch (CallFailed e) {
            if (!e.is(EtcdError.LEASE_NOT_FOUND)) {
                throw e;
            }
            end();
        }
    }

    private void renew() {
        try (CheckedStream stream = session.open(EtcdMethods.LEASE_KEEP_ALIVE)) {
            long requested = session.journal.now();
            session.journal.history(stream + " renewing lease " + id);
            stream.send(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            long ttl = stream.next(LeaseKeepAliveResponse.class).getTTL();
            session.journal.history(stream + " renewed lease " + id + " for " + ttl + " s");
            session.journal.count("succeeded " + EtcdMethods.LEASE_KEEP_ALIVE, 1);
            if (ttl > 0) {
                promised(requested, ttl);
            } else {
                end();
            }
        }
    }

    private void checkRemainingTime() {
        long until = session.judge.ask(checkers -> checkers.leases().promisedUntil(id));
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        long seconds = session.call(EtcdMethods.LEASE_TIME_TO_LIVE, request, LeaseTimeToLiveResponse.class)
                .getTTL();
        // A lease that is overdue but not yet revoked can report any negative time.
        session.judge.tell(
                checkers -> checkers.leases().remaining(id, until, session.journal.now(), Math.max(-1, seconds)));
    }

    private void promised(long requested, long ttlSeconds) {
        session.judge.tell(checkers -> checkers.leases().promised(id, requested, ttlSeconds));
    }

    private void end() {
        ended = true;
        session.judge.tell(checkers -> checkers.leases().ended(id, session.journal.now()));
    }
}
