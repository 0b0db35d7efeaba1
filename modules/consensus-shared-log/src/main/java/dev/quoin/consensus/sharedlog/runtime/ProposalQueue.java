package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.Priority;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A bounded queue of commands to append. Any thread may add commands; only the engine thread removes them. */
final class ProposalQueue {
    /** Urgent commands may exceed each queue limit by {@code limit / URGENT_SHARE}. */
    private static final int URGENT_SHARE = 8;

    private final int max;
    private final long maxBytes;
    private final Queue<Proposal> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    ProposalQueue(int max, long maxBytes) {
        this.max = max;
        this.maxBytes = maxBytes;
    }

    /** Returns false if the queue is full. */
    boolean offer(Proposal proposal, Priority priority) {
        int reserve = priority == Priority.URGENT ? Math.ceilDiv(max, URGENT_SHARE) : 0;
        long reserveBytes = priority == Priority.URGENT ? maxBytes / URGENT_SHARE : 0;
        int length = proposal.command().length;
        boolean tooMany = count.incrementAndGet() > max + reserve;
        // An empty queue accepts a command of any size.
        boolean tooMuch = bytes.addAndGet(length) > maxBytes + reserveBytes && bytes.get() > length;
        if (tooMany || tooMuch) {
            count.decrementAndGet();
            bytes.addAndGet(-length);
            return false;
        }
        waiting.add(proposal);
        return true;
    }

    @Nullable
    Proposal peek() {
        return waiting.peek();
    }

    /** Removes the command that {@link #peek} returned. */
    void remove() {
        Proposal taken = waiting.remove();
        count.decrementAndGet();
        bytes.addAndGet(-taken.command().length);
    }
}
