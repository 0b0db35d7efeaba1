package dev.quoin.core.propose;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Clock;
import dev.quoin.api.internal.RareBranch;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.OverloadLog;
import dev.quoin.api.trace.Tracing;
import dev.quoin.core.caller.Caller;
import dev.quoin.core.response.ConsensusErrors;
import dev.quoin.core.response.Outcome;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Proposes requests to the log. Requests beyond the {@link InFlightLimit} wait in order of arrival, and are proposed by
 * the thread that frees capacity. Thread-safe; never blocks.
 */
public final class Proposer {

    /**
     * An urgent request of up to this size bypasses the in-flight limit. {@link PendingRequests} bounds the number of
     * such requests.
     */
    private static final int MAX_URGENT_BYTES = 256;

    private final ConsensusNode consensus;
    private final PendingRequests pending;
    private final Clock clock;
    private final long timeoutNanos;
    private final int maxRequestBytes;
    private final boolean urgentRevokes;
    private final @Nullable Tracing tracing;
    private final LeaderlessQueue leaderless;
    private final InFlightLimit inFlight;
    private final WaitingRequests waiting;
    private final OverloadLog overload = new OverloadLog(
            LoggerFactory.getLogger(Proposer.class)::warn,
            "writes arrive faster than the cluster applies them",
            "send fewer at once, or check the latency of disks and peers");
    private final LongAdder failed = new LongAdder();

    /**
     * Creates a proposer.
     *
     * @param timeoutNanos the request timeout
     * @param maxRequestBytes the maximum command size
     * @param heapBytes the heap budget for waiting requests; the in-flight limit is at most half of this value
     * @param urgentRevokes whether lease revocations are accepted even while other requests are refused because of
     *     overload
     * @param tracing null if tracing is off
     */
    public Proposer(
            ConsensusNode consensus,
            PendingRequests pending,
            Clock clock,
            long timeoutNanos,
            int maxRequestBytes,
            long heapBytes,
            HeapAccounts accounts,
            boolean urgentRevokes,
            @Nullable Tracing tracing) {
        this.tracing = tracing;
        this.urgentRevokes = urgentRevokes;
        this.consensus = consensus;
        this.pending = pending;
        this.clock = clock;
        this.timeoutNanos = timeoutNanos;
        this.maxRequestBytes = maxRequestBytes;
        this.leaderless = new LeaderlessQueue(pending::isPending, heapBytes, accounts);
        this.inFlight = new InFlightLimit(heapBytes / 2, timeoutNanos, clock.nanoTime());
        this.waiting = new WaitingRequests(heapBytes, accounts);
        pending.listen(new Progress());
    }

    /** Returns whether a request of this size exceeds {@code --max-request-bytes}. */
    public boolean isTooLarge(int requestBytes) {
        return requestBytes > maxRequestBytes;
    }

    /**
     * Proposes a request.
     *
     * @param proposal its bytes are copied before this returns
     * @param waiter receives the outcome, or the error that prevents one
     */
    public void propose(Proposal proposal, Waiter waiter) {
        if (isTooLarge(proposal.request().remaining())) {
            waiter.done(Outcome.of(EtcdError.REQUEST_TOO_LARGE));
            return;
        }
        long cost = InFlightLimit.cost(proposal);
        long now = clock.nanoTime();
        if (priority(proposal) == Priority.URGENT && proposal.request().remaining() <= MAX_URGENT_BYTES) {
            inFlight.force(cost);
            send(proposal, waiter, cost, now + timeoutNanos, true);
        } else if (waiting.size() == 0 && inFlight.tryAcquire(cost)) {
            send(proposal, waiter, cost, now + timeoutNanos, true);
        } else if (waiting.add(proposal, waiter, cost, now)) {
            admitWaiting();
        } else {
            fail(waiter, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    /**
     * Proposes a decision that is valid only while this member is the leader, such as the expiry of a lease. The
     * request does not wait for capacity or for a leader, and is never retried. A later attempt could be wrong: for
     * example, a new leader may have renewed the lease by then. The caller must limit the number of such requests.
     */
    public void proposeAsLeader(Proposal proposal, Waiter waiter) {
        long cost = InFlightLimit.cost(proposal);
        inFlight.force(cost);
        send(proposal, waiter, cost, clock.nanoTime() + timeoutNanos, false);
    }

    /** Proposes a request whose cost already counts against the in-flight limit. */
    private void send(Proposal proposal, Waiter waiter, long cost, long deadlineNanos, boolean waitsForLeader) {
        long id = pending.add(waiter, deadlineNanos, cost);
        if (id == 0) {
            inFlight.release(cost, false);
            fail(waiter, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        } else {
            offer(id, Envelope.wrap(id, proposal), priority(proposal), proposal.caller(), waitsForLeader);
        }
    }

    /**
     * Proposes waiting requests while there is capacity. Called after each addition to the queue and after each release
     * of capacity. An adding thread writes the queue size and then reads the capacity. A releasing thread writes the
     * capacity and then reads the queue size. Both values are volatile, so at least one thread sees the other's write,
     * and no request is overlooked.
     */
    private void admitWaiting() {
        if (waiting.size() > 0) {
            waiting.drain(request -> inFlight.tryAcquire(request.cost()), this::sendWaiting);
        }
    }

    private void sendWaiting(WaitingRequests.Request request) {
        if (request.waiter().isCancelled()) {
            inFlight.release(request.cost(), false);
            fail(request.waiter(), EtcdError.TIMEOUT);
        } else {
            send(request.proposal(), request.waiter(), request.cost(), deadline(request), true);
        }
    }

    /** Returns the deadline of a queued request. Its timeout restarts whenever another request is applied. */
    private long deadline(WaitingRequests.Request request) {
        long progress = inFlight.lastProgress();
        return (progress - request.arrivalNanos() > 0 ? progress : request.arrivalNanos()) + timeoutNanos;
    }

    private void fail(Waiter waiter, EtcdError error) {
        if (error == EtcdError.REQUEST_TOO_MANY_REQUESTS) {
            overload.refused(clock.nanoTime());
        }
        failed.increment();
        waiter.done(Outcome.of(error));
    }

    private Priority priority(Proposal proposal) {
        return urgentRevokes || proposal.operation() != InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER
                ? proposal.priority()
                : Priority.NORMAL;
    }

    /** Returns the number of requests that were refused, were dropped, timed out, or lost their client. */
    public long failed() {
        return failed.sum() + pending.failed();
    }

    /**
     * Counts a write that a sick member has refused. On etcd, it would have failed as a proposal, and raised an alert.
     */
    public void countRefusal() {
        failed.increment();
    }

    private void offer(long id, byte[] command, Priority priority, Caller caller, boolean waitsForLeader) {
        Offer offer = new Offer(id, command, priority, caller, waitsForLeader);
        if (consensus.reportsTerms()) {
            pending.track(id, offer);
        }
        ConsensusNode.DropListener listener = offer;
        byte[] mark = caller.mark();
        if (mark != null && tracing != null) {
            listener = new TracedProposal(listener, tracing, clock, mark);
        }
        if (!consensus.propose(command, priority, listener)) {
            refuse(id, EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private void refuse(long id, EtcdError error) {
        Waiter waiter = pending.remove(id, false);
        if (waiter != null) {
            fail(waiter, error);
        }
    }

    /**
     * Proposes the queued requests again once a leader is known. The requests get new IDs, because all requests with
     * IDs issued under earlier leaders are about to fail.
     */
    public void leaderFound() {
        Envelope envelope = new Envelope();
        for (LeaderlessQueue.Command command : leaderless.takeAll()) {
            if (pending.isAbandoned(command.id())) {
                refuse(command.id(), EtcdError.TIMEOUT);
                continue;
            }
            long id = pending.renew(command.id());
            if (id != 0) {
                envelope.read(command.encoded());
                byte[] mark = envelope.mark();
                Caller caller =
                        mark == null ? envelope.caller() : envelope.caller().marked(mark);
                Proposal again = Proposal.of(caller, envelope.operation(), envelope.content());
                offer(id, Envelope.wrap(id, again), priority(again), caller, true);
            }
        }
    }

    /**
     * One call of {@link ConsensusNode#propose}. The engine's thread reports the term, and the apply thread reads it.
     */
    private final class Offer implements ConsensusNode.DropListener, PendingRequests.Attempt {
        private final long id;
        private final byte[] command;
        private final Priority priority;
        private final Caller caller;
        private final boolean waitsForLeader;
        private volatile long term = Long.MAX_VALUE;

        private volatile boolean isRepeatable;

        /**
         * Set by the first thread that finds this attempt lost, because a second retry could apply the request twice.
         */
        @GuardedBy("this")
        private boolean isLost;

        Offer(long id, byte[] command, Priority priority, Caller caller, boolean waitsForLeader) {
            this.id = id;
            this.command = command;
            this.priority = priority;
            this.caller = caller;
            this.waitsForLeader = waitsForLeader;
        }

        @Override
        public void dropped(ClusterException.Reason reason) {
            boolean abandoned = isAbandoned();
            if (reason == ClusterException.Reason.LEADER_CHANGED && !abandoned && repeat()) {
                return;
            }
            if (!markLost()) {
                return;
            }
            if (abandoned) {
                refuse(id, EtcdError.TIMEOUT);
                return;
            }
            boolean waits =
                    waitsForLeader && reason == ClusterException.Reason.NO_LEADER && leaderless.add(id, command);
            if (!waits) {
                refuse(id, ConsensusErrors.of(reason));
            }
        }

        @Override
        public void sent(long leaderTerm, boolean bound) {
            isRepeatable = bound && waitsForLeader;
            term = leaderTerm;
        }

        @Override
        public boolean isAbandoned() {
            return pending.isAbandoned(id);
        }

        @Override
        public boolean wouldRepeat() {
            return isRepeatable && !isAbandoned();
        }

        @Override
        public long term() {
            return term;
        }

        @Override
        public void outcomeUnknown() {
            isRepeatable = false;
        }

        @Override
        public boolean repeat() {
            boolean repeats = isRepeatable;
            if (repeats && markLost()) {
                RareBranch.RAFT_WRITE_PROPOSED_AGAIN.reached();
                offer(id, command, priority, caller, true);
            }
            return repeats;
        }

        private synchronized boolean markLost() {
            boolean isFirst = !isLost;
            isLost = true;
            return isFirst;
        }
    }

    private final class Progress implements PendingRequests.Listener {

        @Override
        public void removed(long cost, boolean applied) {
            inFlight.release(cost, applied);
            admitWaiting();
        }

        @Override
        public int leaderless() {
            return leaderless.count();
        }

        @Override
        public void tick(long nowNanos) {
            inFlight.adapt(nowNanos);
            waiting.drain(
                    request -> nowNanos - deadline(request) > 0, request -> fail(request.waiter(), EtcdError.TIMEOUT));
            admitWaiting();
        }

        @Override
        public void stopping(EtcdError error) {
            waiting.drain(request -> true, request -> fail(request.waiter(), error));
        }
    }
}
