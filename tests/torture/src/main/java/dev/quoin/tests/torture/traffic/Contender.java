package dev.quoin.tests.torture.traffic;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.tests.torture.cluster.Incarnation;
import java.time.Duration;
import java.util.function.Consumer;

/** One client of a lock or an election. It may give up waiting, and then retries at once with the same lease. */
final class Contender {
    private static final long TTL_SECONDS = 5;
    private static final int MAX_RETRIES = 2;
    private static final int MAX_DEADLINE_MILLIS = 150;
    private static final int MAX_HOLD_MILLIS = 400;

    final Lease lease;
    final ByteString key;

    /** The revision that was acknowledged before the first attempt. */
    final long began;

    private final Session session;
    private final String prefix;

    Contender(Session session, String prefix) {
        this.session = session;
        this.prefix = prefix;
        lease = new Lease(session, prefix, TTL_SECONDS);
        key = Requests.bytes(prefix + Long.toHexString(lease.id()));
        // The member writes the key on the client's behalf, and deletes it if the call fails.
        began = session.begin(InternalRaftRequest.newBuilder()
                .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build());
    }

    /** Calls Lock or Campaign. All attempts but the last have a short deadline. Some retries go to another member. */
    <R extends Message> R win(
            EtcdMethods method, Message request, ByteString value, Class<R> type, String... expected) {
        Incarnation process = session.quoinProcess();
        for (int retries = session.random.nextInt(MAX_RETRIES + 1); ; retries--) {
            Duration deadline = retries == 0
                    ? Incarnation.TIMEOUT
                    : Duration.ofMillis(session.random.nextInt(1, MAX_DEADLINE_MILLIS));
            expectPut(value);
            try {
                return session.within(deadline).call(process, method, request, type, expected);
            } catch (CallFailed e) {
                if (retries == 0 || !e.isTimeout()) {
                    throw e;
                }
            }
            session.journal.count("retries of " + method, 1);
            process = session.random.nextBoolean() ? process : session.quoinProcess();
        }
    }

    /** Announces that the next call may put the key. */
    void expectPut(ByteString value) {
        session.judge.sendingRepeatable(PutRequest.newBuilder()
                .setKey(key)
                .setValue(value)
                .setLease(lease.id())
                .build());
    }

    /** Keeps the key briefly, and then requires that the cleanup of an earlier attempt has not taken it away. */
    void hold() {
        session.journal.sleep(Duration.ofMillis(session.random.nextInt(MAX_HOLD_MILLIS)));
        session.attempt(() -> {
            long revision = currentRevision();
            if (session.journal.now()
                    < session.judge.ask(checkers -> checkers.leases().promisedUntil(lease.id()))) {
                check(revision, checker -> checker.holds(key, revision));
                session.journal.count("owners confirmed", 1);
            }
        });
    }

    /** Returns the revision of a linearizable read. */
    long currentRevision() {
        return session.range(Requests.range(Requests.prefix(prefix)).build())
                .getHeader()
                .getRevision();
    }

    /** Runs a check when the reference store has reached the revision of a linearizable response. */
    void check(long revision, Consumer<OwnerChecker> check) {
        session.judge.acknowledged(
                revision,
                checkers -> check.accept(new OwnerChecker(checkers.ledger().store(), prefix, session.journal)));
    }

    /** Usually sends the request that releases the key, and sometimes lets the lease expire instead. */
    void release(EtcdMethods method, Message request) {
        if (session.random.nextInt(40) > 0) {
            session.call(method, request, Message.class);
        }
    }
}
