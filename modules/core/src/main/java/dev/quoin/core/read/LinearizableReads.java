package dev.quoin.core.read;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.transport.Call;
import dev.quoin.core.response.CallResponses;
import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Delays reads until they are linearizable, using ReadIndex (Raft thesis, section 6.4). Thread-safe.
 *
 * <p>If the consensus engine reports that reading is already safe, a read starts immediately on its event loop.
 * Otherwise all waiting reads share a round, in which a quorum confirms the leader. The next round starts as soon as
 * the previous round is confirmed, even if the reads of the previous round still wait for the store. If a round fails
 * because of a leader change, it is retried until the reads time out. Retrying is safe, because reads are idempotent.
 */
public final class LinearizableReads implements AutoCloseable {
    private static final int INBOX = 1024;
    private static final int MAX_WAITING = 1 << 16;
    /** The estimated heap size of a waiting read with a small request, including its call. */
    private static final int READ_BYTES = 1024;
    /** The extra places for urgent reads, so that the member's own probes fit when clients have filled the queue. */
    private static final int URGENT_PLACES = 1024;

    private static final long RETRY = 50_000_000L;
    private static final long EXPIRY = 500_000_000L;

    private final ConsensusNode consensus;
    private final ConfirmedReads confirmed;
    private final Host host;
    private final Agent agent;
    private final long timeoutNanos;
    private final int maxWaiting;
    private final HeapAccounts.Account account;

    private final Meters.Counter failed;
    private final Meters.Counter slow;
    private List<WaitingRead> waiting = new ArrayList<>();
    /** The reads of the current round. */
    private List<WaitingRead> currentRound = List.of();

    private boolean roundUnderWay;
    private boolean expiring;

    /** The size of both lists, for the account. Written under the lock. */
    private final AtomicInteger unconfirmed = new AtomicInteger();

    /**
     * Creates the barrier for reads of the store.
     *
     * @param confirmed tracks the applied index
     * @param timeoutNanos how long a read may wait
     * @param heapBytes the heap that waiting reads may use
     */
    public LinearizableReads(
            ConsensusNode consensus,
            ConfirmedReads confirmed,
            Host host,
            long timeoutNanos,
            long heapBytes,
            HeapAccounts parent) {
        this(consensus, confirmed, "read-barrier", host, timeoutNanos, heapBytes, parent);
    }

    private LinearizableReads(
            ConsensusNode consensus,
            ConfirmedReads confirmed,
            String thread,
            Host host,
            long timeoutNanos,
            long heapBytes,
            HeapAccounts parent) {
        this.maxWaiting = (int) Math.min(MAX_WAITING, heapBytes / READ_BYTES);
        this.account = parent.open("waiting-reads", () -> (long) READ_BYTES * (unconfirmed.get() + confirmed.size()));
        this.consensus = consensus;
        this.confirmed = confirmed;
        this.host = host;
        this.timeoutNanos = timeoutNanos;
        this.agent = host.startAgent(thread, INBOX, () -> {});
        failed = host.meters()
                .counter("etcd_server_read_indexes_failed_total", "The total number of failed read indexes seen.");
        slow = host.meters()
                .counter(
                        "etcd_server_slow_read_indexes_total",
                        "The total number of pending read indexes not in sync with leader's or timed out read index"
                                + " requests.");
    }

    /**
     * Creates a barrier for reads of the leader's unreplicated state. They wait until a quorum confirms the leader, but
     * not for committed entries to be applied.
     */
    public static LinearizableReads ofLeader(
            ConsensusNode consensus, Host host, long timeoutNanos, long heapBytes, HeapAccounts parent) {
        return new LinearizableReads(
                consensus, new ConfirmedReads(Long.MAX_VALUE), "leader-check", host, timeoutNanos, heapBytes, parent);
    }

    /**
     * Runs a call's read once it is linearizable. The call fails if the read is refused or throws an exception.
     *
     * @param call the call; this method must be invoked on the call's event loop, and the read also runs there
     */
    public void begin(Call call, Runnable read) {
        begin(call.loop(), Priority.NORMAL, guarded(call, read), error -> CallResponses.fail(call, error));
    }

    /** Wraps a call's continuation so that an exception fails the call. */
    static Runnable guarded(Call call, Runnable read) {
        return () -> {
            if (CallResponses.closeIfCancelled(call)) {
                // Skip the read, so that a client that cancels its calls immediately causes no read load.
                return;
            }
            try {
                read.run();
            } catch (RuntimeException e) {
                CallResponses.fail(call, e);
            }
        };
    }

    /**
     * Runs a read once it is linearizable.
     *
     * @param loop runs the read; the caller must be on it
     * @param priority selects the limit on waiting reads
     * @param read must not throw
     * @param refused receives the error on the loop if the read cannot run
     */
    public void begin(Executor loop, Priority priority, Runnable read, Consumer<EtcdError> refused) {
        if (consensus.isReadSafeNow()) {
            read.run();
            return;
        }
        await(loop, priority, read, refused);
    }

    /**
     * Runs an internal task once a quorum has confirmed the leader and all entries committed by then are applied.
     * Unlike {@code begin}, this method never skips the wait, even in a single-member cluster. Both callbacks may run
     * on any thread, and must neither block nor throw.
     */
    public void barrier(Priority priority, Runnable passed, Consumer<EtcdError> refused) {
        await(Runnable::run, priority, passed, refused);
    }

    private void await(Executor loop, Priority priority, Runnable read, Consumer<EtcdError> refused) {
        long deadline = host.clock().nanoTime() + timeoutNanos;
        if (!add(new WaitingRead(loop, read, refused, deadline), priority)) {
            refused.accept(EtcdError.REQUEST_TOO_MANY_REQUESTS);
        }
    }

    private boolean add(WaitingRead one, Priority priority) {
        synchronized (this) {
            int max = priority == Priority.URGENT ? maxWaiting + URGENT_PLACES : maxWaiting;
            long count = (long) waiting.size() + confirmed.size();
            if (count >= max
                    || (priority != Priority.URGENT && !account.allows(READ_BYTES * (count + currentRound.size())))) {
                return false;
            }
            waiting.add(one);
            recount();
            if (roundUnderWay) {
                return true;
            }
            roundUnderWay = true;
            if (!expiring) {
                expiring = true;
                agent.schedule(EXPIRY, this::expire);
            }
        }
        round();
        return true;
    }

    /** Runs rounds. Each starts on the thread that completes the previous one, so that no other thread is woken. */
    private void round() {
        while (beginRound()) {
            // readIndex may return before or after its callback runs. The return and the callback each set this flag,
            // and the later of the two starts the next round. The stack therefore does not grow if callbacks are
            // synchronous.
            AtomicBoolean oneIsDone = new AtomicBoolean();
            consensus.readIndex(new Completion<>() {
                @Override
                public void done(Long index) {
                    confirmed.add(index, takeCurrentRound());
                    if (oneIsDone.getAndSet(true)) {
                        round();
                    }
                }

                @Override
                public void failed(ClusterException cause) {
                    retry(takeCurrentRound(), cause);
                }
            });
            if (!oneIsDone.getAndSet(true)) {
                return;
            }
        }
    }

    private void recount() {
        unconfirmed.lazySet(waiting.size() + currentRound.size());
    }

    private synchronized boolean beginRound() {
        currentRound = waiting;
        waiting = new ArrayList<>();
        roundUnderWay = !currentRound.isEmpty();
        recount();
        return roundUnderWay;
    }

    private synchronized List<WaitingRead> takeCurrentRound() {
        List<WaitingRead> taken = currentRound;
        currentRound = List.of();
        return taken;
    }

    /**
     * Fails the reads whose deadline has passed. A round can last for a full timeout, so without this check a read that
     * is queued for the next round could wait for two timeouts.
     */
    private void expire() {
        long now = host.clock().nanoTime();
        List<WaitingRead> late = new ArrayList<>();
        synchronized (this) {
            currentRound = WaitingRead.withoutLate(currentRound, now, late);
            waiting = WaitingRead.withoutLate(waiting, now, late);
            confirmed.expire(now, late);
            recount();
            expiring = roundUnderWay || confirmed.size() > 0;
            if (expiring) {
                agent.schedule(EXPIRY, this::expire);
            }
        }
        if (!late.isEmpty()) {
            slow.increment();
        }
        late.forEach(one -> one.refuse(EtcdError.TIMEOUT));
    }

    private void retry(List<WaitingRead> unserved, ClusterException cause) {
        failed.increment();
        long now = host.clock().nanoTime();
        boolean stopped = cause.reason() == ClusterException.Reason.STOPPED;
        List<WaitingRead> unexpired = new ArrayList<>();
        for (WaitingRead one : unserved) {
            if (stopped || now - one.deadline() > 0) {
                one.refuse(stopped ? EtcdError.STOPPED : EtcdError.TIMEOUT);
            } else {
                unexpired.add(one);
            }
        }
        synchronized (this) {
            unexpired.addAll(waiting);
            waiting = unexpired;
        }
        agent.schedule(RETRY, this::round);
    }

    @Override
    public void close() {
        agent.close();
        confirmed.close();
    }
}
