package dev.quoin.core.read;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.api.consensus.Priority;
import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import dev.quoin.api.host.Meters;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.transport.Call;
import dev.quoin.core.answer.Answers;
import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Lets reads begin once they are linearizable. Where the consensus engine says that they are already, they begin at
 * once on their event loop. Else all that wait share a round, in which a quorum confirms the leader. The next round
 * begins when the one before is confirmed, while its reads may still wait for the store. A round that fails because
 * leadership moves is repeated until the reads' time is up: reading twice does no harm. Safe for use by any thread.
 */
public final class LinearizableReads implements AutoCloseable {
    private static final int INBOX = 1024;
    private static final int MAX_WAITING = 1 << 16;
    /** Probes of the member itself still find room where clients do not. */
    private static final int MAX_WAITING_URGENT = MAX_WAITING + 1024;

    private static final long RETRY = 50_000_000L;
    private static final long EXPIRY = 500_000_000L;

    private final ConsensusNode consensus;
    private final ConfirmedReads confirmed;
    private final Host host;
    private final Agent agent;
    private final long timeoutNanos;
    private final Meters.Counter failed;
    private final Meters.Counter slow;
    private List<WaitingRead> waiting = new ArrayList<>();
    /** Those of the round that is under way. */
    private List<WaitingRead> asking = List.of();

    private boolean roundUnderWay;
    private boolean expiring;

    /**
     * Reads of the store.
     *
     * @param confirmed hears what is applied
     * @param timeoutNanos how long a read may wait
     */
    public LinearizableReads(ConsensusNode consensus, ConfirmedReads confirmed, Host host, long timeoutNanos) {
        this(consensus, confirmed, "read-barrier", host, timeoutNanos);
    }

    private LinearizableReads(
            ConsensusNode consensus, ConfirmedReads confirmed, String thread, Host host, long timeoutNanos) {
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
     * Reads of what the leader keeps beside the state: they wait until a quorum has confirmed it, and not for what it
     * still has to apply.
     */
    public static LinearizableReads ofLeader(ConsensusNode consensus, Host host, long timeoutNanos) {
        return new LinearizableReads(consensus, new ConfirmedReads(Long.MAX_VALUE), "leader-check", host, timeoutNanos);
    }

    /**
     * Runs a read for a call once it is linearizable. What the read throws, and a refusal, becomes the call's error.
     *
     * @param call runs the read on its event loop, on which the caller is too
     */
    public void begin(Call call, Runnable read) {
        begin(call.loop(), Priority.NORMAL, guarded(call, read), error -> Answers.fail(call, error));
    }

    private static Runnable guarded(Call call, Runnable read) {
        return () -> {
            if (call.isCancelled()) {
                // Nobody waits for it any more: a client that takes its calls back at once costs no reads.
                return;
            }
            try {
                read.run();
            } catch (RuntimeException e) {
                Answers.fail(call, e);
            }
        };
    }

    /**
     * Runs a read once it is linearizable.
     *
     * @param loop runs the read; the caller is on it too
     * @param priority decides whether the read may still wait where many wait already
     * @param read must not throw
     * @param refused gets the error when it cannot be, on the loop
     */
    public void begin(Executor loop, Priority priority, Runnable read, Consumer<EtcdError> refused) {
        if (consensus.isReadSafeNow()) {
            read.run();
            return;
        }
        await(loop, priority, read, refused);
    }

    /**
     * Runs a step of the member's own work once a quorum has confirmed the leader, and all that was committed by then
     * is applied. A single member waits for that too. Both callbacks run on any thread, and must neither block nor
     * throw.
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
            int most = priority == Priority.URGENT ? MAX_WAITING_URGENT : MAX_WAITING;
            if (waiting.size() + confirmed.size() >= most) {
                return false;
            }
            waiting.add(one);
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

    /** Rounds follow each other on the thread that learns of the end of the one before: no other is woken for that. */
    private void round() {
        while (beginRound()) {
            // Set by whichever comes first, the end of the question or its answer. The other begins the next round: so
            // calls do not pile up where answers come at once.
            AtomicBoolean oneIsDone = new AtomicBoolean();
            consensus.readIndex(new Completion<>() {
                @Override
                public void done(Long index) {
                    confirmed.add(index, takeAsking());
                    if (oneIsDone.getAndSet(true)) {
                        round();
                    }
                }

                @Override
                public void failed(ClusterException cause) {
                    retry(takeAsking(), cause);
                }
            });
            if (!oneIsDone.getAndSet(true)) {
                return;
            }
        }
    }

    private synchronized boolean beginRound() {
        asking = waiting;
        waiting = new ArrayList<>();
        roundUnderWay = !asking.isEmpty();
        return roundUnderWay;
    }

    private synchronized List<WaitingRead> takeAsking() {
        List<WaitingRead> taken = asking;
        asking = List.of();
        return taken;
    }

    /** A round may take as long as a read may wait, and a read that waits for the next one would wait twice as long. */
    private void expire() {
        long now = host.clock().nanoTime();
        List<WaitingRead> late = new ArrayList<>();
        synchronized (this) {
            asking = WaitingRead.withoutLate(asking, now, late);
            waiting = WaitingRead.withoutLate(waiting, now, late);
            confirmed.expire(now, late);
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
        List<WaitingRead> patient = new ArrayList<>();
        for (WaitingRead one : unserved) {
            if (stopped || now - one.deadline() > 0) {
                one.refuse(stopped ? EtcdError.STOPPED : EtcdError.TIMEOUT);
            } else {
                patient.add(one);
            }
        }
        synchronized (this) {
            patient.addAll(waiting);
            waiting = patient;
        }
        agent.schedule(RETRY, this::round);
    }

    @Override
    public void close() {
        agent.close();
        confirmed.close();
    }
}
