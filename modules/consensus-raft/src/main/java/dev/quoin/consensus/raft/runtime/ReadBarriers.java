package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.consensus.raft.algorithm.RaftNode;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Batches linearizable reads into rounds. All reads that are waiting when a round starts share one read index request.
 * Only one round is in flight at a time, and its request is retried until it succeeds or times out. Owned by the raft
 * thread.
 */
final class ReadBarriers {
    /** After the link to the leader has broken, a request is repeated on each of this many ticks. */
    private static final int QUICK_RETRIES = 30;

    private final long retryNanos;
    private final long limitNanos;
    private final Deque<Round> confirmed = new ArrayDeque<>();
    private List<Completion<Long>> waiting = new ArrayList<>();
    private Round inFlight = Round.NONE;
    private long nextId;
    private int quickRetries;

    /** A read that only needs the leader's confirmation, and does not wait for entries to be applied. */
    record Confirmation(Completion<Long> delegate) implements Completion<Long> {
        @Override
        public void done(Long index) {
            delegate.done(index);
        }

        @Override
        public void failed(ClusterException cause) {
            delegate.failed(cause);
        }
    }

    /**
     * The reads that share one read index request. Their read index is known once a quorum has confirmed the leader.
     */
    private static final class Round {
        static final Round NONE = new Round(List.of(), 0);

        private List<Completion<Long>> reads;
        private final long begun;
        private long firstId;
        private long lastSent;
        private long index;

        Round(List<Completion<Long>> reads, long begun) {
            this.reads = reads;
            this.begun = begun;
        }

        void releaseConfirmations() {
            List<Completion<Long>> released = new ArrayList<>();
            List<Completion<Long>> others = new ArrayList<>(reads.size());
            for (Completion<Long> read : reads) {
                (read instanceof Confirmation ? released : others).add(read);
            }
            reads = others;
            released.forEach(read -> read.done(index));
        }

        void fail(Reason reason, String why) {
            ClusterException cause = new ClusterException(reason, why);
            reads.forEach(read -> read.failed(cause));
        }
    }

    /**
     * Creates the barriers.
     *
     * @param firstId the first request ID; random, so that IDs are not reused after a restart
     */
    ReadBarriers(long firstId, long retryNanos, long limitNanos) {
        this.nextId = firstId;
        this.retryNanos = retryNanos;
        this.limitNanos = limitNanos;
    }

    void add(Completion<Long> read) {
        waiting.add(read);
    }

    /** Starts a round if reads are waiting and none is in flight. */
    void begin(RaftNode node, long now) {
        if (inFlight == Round.NONE && !waiting.isEmpty()) {
            inFlight = new Round(waiting, now);
            inFlight.firstId = nextId;
            waiting = new ArrayList<>();
            sendRequest(node, now);
        }
    }

    /**
     * Handles a read index response. A response to any attempt of the current round is accepted, because every attempt
     * was sent after the round's reads began. This matters on a slow link, where each response arrives only after the
     * next attempt has been sent.
     */
    void onResponse(ReadState response) {
        if (inFlight != Round.NONE && isOfCurrentRound(response.requestId())) {
            Round round = inFlight;
            inFlight = Round.NONE;
            round.index = response.index();
            confirmed.add(round);
            round.releaseConfirmations();
        }
    }

    /**
     * Returns true if the request ID belongs to the current round. The comparison allows for wraparound, because IDs
     * start at a random value.
     */
    private boolean isOfCurrentRound(long id) {
        return Long.compareUnsigned(id - inFlight.firstId, nextId - inFlight.firstId) < 0;
    }

    /** Completes the reads whose index has been applied. */
    void applied(long index) {
        while (!confirmed.isEmpty() && confirmed.peek().index <= index) {
            Round round = confirmed.remove();
            round.reads.forEach(read -> read.done(round.index));
        }
    }

    /** Retries the current round with the new leader, because the old one will not respond. */
    void leaderChanged(RaftNode node, long now) {
        if (inFlight != Round.NONE && node.lead() != 0) {
            sendRequest(node, now);
        }
    }

    void leaderUnreachable() {
        quickRetries = QUICK_RETRIES;
    }

    /** Retries or times out the current round. Must be called periodically. */
    void tick(RaftNode node, long now) {
        quickRetries = Math.max(0, quickRetries - 1);
        if (inFlight == Round.NONE) {
            return;
        }
        if (now - inFlight.begun >= limitNanos) {
            Round late = inFlight;
            inFlight = Round.NONE;
            late.fail(
                    node.lead() == 0 ? Reason.NO_LEADER : Reason.TIMEOUT,
                    "no quorum confirmed the leader in time for a read");
        } else if (quickRetries > 0 || now - inFlight.lastSent >= retryNanos) {
            sendRequest(node, now);
        }
    }

    void stop() {
        confirmed.add(inFlight);
        confirmed.add(new Round(waiting, 0));
        confirmed.forEach(round -> round.fail(Reason.STOPPED, "the member is stopping"));
        confirmed.clear();
        waiting = new ArrayList<>();
        inFlight = Round.NONE;
    }

    private void sendRequest(RaftNode node, long now) {
        inFlight.lastSent = now;
        node.readIndex(nextId++);
    }
}
