package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Priority;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Commands that wait for an append. Any thread puts them in, one takes them out. */
final class ProposalQueue {
    /** Commands that relieve the cluster find room for so much longer. */
    private static final int URGENT_SHARE = 8;

    private final int most;
    private final long mostBytes;
    private final Queue<Proposal> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    ProposalQueue(int most, long mostBytes) {
        this.most = most;
        this.mostBytes = mostBytes;
    }

    /** Returns false when there is no room. */
    boolean offer(Proposal proposal, Priority priority) {
        int reserve = priority == Priority.URGENT ? Math.ceilDiv(most, URGENT_SHARE) : 0;
        long reserveBytes = priority == Priority.URGENT ? mostBytes / URGENT_SHARE : 0;
        int length = proposal.command().length;
        boolean tooMany = count.incrementAndGet() > most + reserve;
        // One command always has room, however large it is.
        boolean tooMuch = bytes.addAndGet(length) > mostBytes + reserveBytes && bytes.get() > length;
        if (tooMany || tooMuch) {
            count.decrementAndGet();
            bytes.addAndGet(-length);
            return false;
        }
        waiting.add(proposal);
        return true;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int size() {
        return count.get();
    }

    @Nullable
    Proposal peek() {
        return waiting.peek();
    }

    /** Takes the one that was looked at. */
    void remove() {
        Proposal taken = waiting.remove();
        count.decrementAndGet();
        bytes.addAndGet(-taken.command().length);
    }
}
