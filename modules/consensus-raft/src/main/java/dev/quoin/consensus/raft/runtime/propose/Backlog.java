package dev.quoin.consensus.raft.runtime.propose;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the memory of proposals from their arrival until they enter the log or are sent to the leader. Any thread
 * adds; the raft thread removes.
 */
public final class Backlog {
    /** The heap that a proposal takes beside its command. */
    private static final int OVERHEAD = 64;

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    public Backlog(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns false if the backlog is full. The last addition may exceed the limit, so that any size can pass. */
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
