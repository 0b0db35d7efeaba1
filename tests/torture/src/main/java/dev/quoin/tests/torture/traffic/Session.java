package dev.quoin.tests.torture.traffic;

import com.google.protobuf.Message;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.PutResponse;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import dev.quoin.protocol.rpc.TxnRequest;
import dev.quoin.protocol.rpc.TxnResponse;
import dev.quoin.tests.torture.cluster.Incarnation;
import dev.quoin.tests.torture.cluster.Journal;
import dev.quoin.tests.torture.cluster.Member;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A short-lived client that submits every response to the judge. The judge retains the history that an open session may
 * need. Methods throw {@link CallFailed} if a call fails. Used by one thread.
 */
final class Session implements AutoCloseable {
    static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    final Judge judge;
    final Journal journal;
    final RandomGenerator random;

    /** The oldest revision that this session can check. */
    final long oldest;

    private final Supplier<Member> target;
    private final @Nullable String token;
    private final Duration deadline;

    /** @param target chooses the member for each call */
    Session(Judge judge, Journal journal, RandomGenerator random, Supplier<Member> target) {
        this.judge = judge;
        this.journal = journal;
        this.random = random;
        this.target = target;
        this.oldest = judge.pin();
        this.token = null;
        this.deadline = Incarnation.TIMEOUT;
    }

    private Session(Session parent, @Nullable String token, Duration deadline) {
        this.judge = parent.judge;
        this.journal = parent.journal;
        this.random = parent.random;
        this.target = parent.target;
        this.oldest = parent.oldest;
        this.token = token;
        this.deadline = deadline;
    }

    /** Returns a view whose unary calls carry a user's token. The view must not be closed. */
    Session as(String userToken) {
        return new Session(this, userToken, deadline);
    }

    /** Returns a view whose unary calls have another deadline. The view must not be closed. */
    Session within(Duration callDeadline) {
        return new Session(this, token, callDeadline);
    }

    void put(PutRequest request) {
        put(process(), request);
    }

    void put(Incarnation process, PutRequest request) {
        InternalRaftRequest write =
                InternalRaftRequest.newBuilder().setPut(request).build();
        long began = begin(write);
        PutResponse response =
                call(process, EtcdMethods.KV_PUT, request, PutResponse.class, leaseErrors(request.getLease()));
        judge.completed(
                write,
                response.getHeader().getRevision(),
                checkers -> checkers.operations().put(began, request, response));
    }

    void delete(DeleteRangeRequest request) {
        InternalRaftRequest write =
                InternalRaftRequest.newBuilder().setDeleteRange(request).build();
        long began = begin(write);
        DeleteRangeResponse response = call(EtcdMethods.KV_DELETE_RANGE, request, DeleteRangeResponse.class);
        judge.completed(
                write,
                response.getHeader().getRevision(),
                checkers -> checkers.operations().delete(began, request, response));
    }

    void txn(TxnRequest request) {
        InternalRaftRequest write =
                InternalRaftRequest.newBuilder().setTxn(request).build();
        long began = begin(write);
        TxnResponse response = call(EtcdMethods.KV_TXN, request, TxnResponse.class);
        judge.completed(
                write,
                response.getHeader().getRevision(),
                checkers -> checkers.operations().txn(began, request, response));
    }

    RangeResponse range(RangeRequest request) {
        return range(process(), request);
    }

    RangeResponse range(Incarnation process, RangeRequest request) {
        Incarnation.Served newest = process.newestServed();
        long sentAt = journal.now();
        long began = request.getSerializable() ? newest.revision() : judge.floor();
        RangeResponse response;
        try {
            response = call(process, EtcdMethods.KV_RANGE, request, RangeResponse.class, EtcdError.COMPACTED.text());
        } catch (CallFailed e) {
            long compacted = judge.ask(checkers -> checkers.ledger().store().compacted());
            journal.require(
                    !e.is(EtcdError.COMPACTED) || (request.getRevision() > 0 && request.getRevision() < compacted),
                    () -> "the last compaction was at " + compacted + ", but " + request + "failed on "
                            + e.getMessage());
            throw e;
        }
        long revision = response.getHeader().getRevision();
        if (!request.getSerializable()) {
            judge.acknowledged(revision, checkers -> checkers.operations().range(began, request, response));
        } else if (revision >= oldest) {
            process.served(new Incarnation.Served(revision, sentAt));
            boolean fellBack = revision < began && process.mayFallBehind(newest);
            if (fellBack) {
                journal.count("serializable reads behind a relayed one", 1);
            }
            long floor = fellBack ? revision : began;
            judge.check(revision, checkers -> checkers.operations().range(floor, request, response));
        }
        return response;
    }

    /** Announces a write to the judge, and returns the revision that the write must follow. */
    long begin(InternalRaftRequest write) {
        judge.sending(write);
        return judge.floor();
    }

    <R extends Message> R call(EtcdMethods method, Message request, Class<R> type, String... expected) {
        return call(process(), method, request, type, expected);
    }

    /**
     * Makes a call and records it. Only its error is checked.
     *
     * @param expected the messages of the permanent errors that the call may return
     */
    <R extends Message> R call(
            Incarnation process, EtcdMethods method, Message request, Class<R> type, String... expected) {
        journal.sleep(Duration.ZERO);
        String call = process + " call " + Requests.nextId();
        journal.history(call + " " + method + " " + Texts.of(request));
        try {
            R response = process.call(token, deadline, method, request, type);
            journal.history(call + " returned " + Texts.of(response));
            journal.count("succeeded " + method, 1);
            return response;
        } catch (StatusRuntimeException e) {
            journal.history(call + " failed: " + e.getMessage());
            journal.count("failed " + method, 1);
            throw CallFailed.checked(process, method, e.getStatus(), List.of(expected), journal);
        }
    }

    CheckedStream open(EtcdMethods method) {
        return new CheckedStream(process(), method, journal);
    }

    /** Returns the process for the next call. */
    Incarnation process() {
        Member member = target.get();
        return member.visibleProcess()
                .orElseThrow(() -> new CallFailed(member.toString(), Status.UNAVAILABLE.withDescription("stopped")));
    }

    /** Returns the process for a call that Quoin guarantees more for than etcd does. */
    Incarnation quoinProcess() {
        Incarnation process = process();
        while (process.isEtcd()) {
            journal.sleep(Duration.ofMillis(10));
            process = process();
        }
        return process;
    }

    /** Runs calls, and returns false after a short pause if one of them fails. */
    boolean attempt(Runnable calls) {
        try {
            calls.run();
            return true;
        } catch (CallFailed e) {
            journal.sleep(RETRY_INTERVAL);
            return false;
        }
    }

    /** Repeats calls until they succeed. */
    void insist(Runnable calls) {
        boolean done = false;
        while (!done) {
            done = attempt(calls);
        }
    }

    @Override
    public void close() {
        judge.unpin(oldest);
    }

    private static String[] leaseErrors(long lease) {
        return lease == 0 ? new String[0] : new String[] {EtcdError.LEASE_NOT_FOUND.text()};
    }
}
