package dev.quoin.core.read;

import dev.quoin.protocol.error.EtcdError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Holds reads until the store has applied their read index. A quorum has already confirmed that index. The apply thread
 * releases the reads itself, so that no other thread has to be woken. It releases them before it responds to the writes
 * of a batch, so that those responses do not delay the reads. Thread-safe.
 */
public final class ConfirmedReads {
    private final Queue<Round> rounds = new ArrayDeque<>();
    private volatile long applied;
    /** The number of waiting reads. Lets the apply thread skip the lock if there are none. */
    private volatile int size;

    private boolean closed;

    /** Creates an empty queue for a store with this applied index. */
    public ConfirmedReads(long applied) {
        this.applied = applied;
    }

    /** Advances the applied index, and releases the reads that waited for it. Apply thread only. */
    public void applied(long index) {
        applied = index;
        if (size > 0) {
            release();
        }
    }

    /** Adds reads that may start once an index is applied. The index must not decrease between calls. */
    void add(long index, List<WaitingRead> reads) {
        if (index <= applied) {
            reads.forEach(WaitingRead::begin);
        } else if (enqueue(new Round(index, reads))) {
            // Check again: the apply thread may have applied the index just before these reads were queued.
            release();
        } else {
            reads.forEach(read -> read.refuse(EtcdError.STOPPED));
        }
    }

    int size() {
        return size;
    }

    /** Moves the reads whose deadline has passed to {@code late}. */
    synchronized void expire(long now, List<WaitingRead> late) {
        for (Round round : rounds) {
            round.reads = WaitingRead.withoutLate(round.reads, now, late);
        }
        rounds.removeIf(round -> round.reads.isEmpty());
        count();
    }

    /** Fails all waiting reads, and all later ones that would have to wait. */
    void close() {
        List<WaitingRead> refused = new ArrayList<>();
        synchronized (this) {
            closed = true;
            rounds.forEach(round -> refused.addAll(round.reads));
            rounds.clear();
            count();
        }
        refused.forEach(read -> read.refuse(EtcdError.STOPPED));
    }

    private synchronized boolean enqueue(Round round) {
        if (!closed) {
            rounds.add(round);
            count();
        }
        return !closed;
    }

    private void release() {
        List<WaitingRead> released = new ArrayList<>();
        synchronized (this) {
            while (!rounds.isEmpty() && rounds.element().index <= applied) {
                released.addAll(rounds.remove().reads);
            }
            count();
        }
        released.forEach(WaitingRead::begin);
    }

    private void count() {
        int reads = 0;
        for (Round round : rounds) {
            reads += round.reads.size();
        }
        size = reads;
    }

    private static final class Round {
        private final long index;
        private List<WaitingRead> reads;

        Round(long index, List<WaitingRead> reads) {
            this.index = index;
            this.reads = reads;
        }
    }
}
