package dev.quoin.consensus.raft.runtime.propose;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that proposals use from their arrival until they enter the log or are sent to the leader. Any
 * thread may add proposals, but only the raft thread removes them.
 */
public final class Backlog {
    /** The heap bytes that a proposal uses in addition to its command. */
    private static final int OVERHEAD = 64;

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    public Backlog(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Adds proposals to the backlog, or returns false if it is already full. An addition may take the backlog over its
     * limit, so that a proposal of any size can be accepted.
     */
    public boolean tryAdd(int count, long payloadBytes) {
        long cost = cost(count, payloadBytes);
        if (bytes.getAndAdd(cost) < maxBytes) {
            return true;
        }
        bytes.addAndGet(-cost);
        return false;
    }

    public void remove(int count, long payloadBytes) {
        bytes.addAndGet(-cost(count, payloadBytes));
    }

    private static long cost(int count, long payloadBytes) {
        return (long) count * OVERHEAD + payloadBytes;
    }
}
