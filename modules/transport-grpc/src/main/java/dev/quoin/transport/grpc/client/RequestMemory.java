package dev.quoin.transport.grpc.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when the connections of a port may receive large requests. Permission to send one such request is called a
 * grant.
 *
 * <p>Two kinds of requests count toward the limit. A granted request counts with its full size. A complete request
 * counts while it waits for the member to process it. Neither kind needs a further grant before its memory is released,
 * so partly received requests cannot deadlock; see {@link Intake}. A grant is given whenever the current total is below
 * the limit, so even a request larger than the limit gets a grant. Thread-safe.
 */
final class RequestMemory {

    private final long limit;
    private final long pauseAbove;
    private final AtomicLong buffered = new AtomicLong();

    // Invariant: the queue is empty while reserved < limit.
    @GuardedBy("this")
    private final ArrayDeque<Claim> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private long reserved;

    private record Claim(long bytes, Runnable granted) {}

    /**
     * Creates the accounting for one port.
     *
     * @param maxHeldBytes the port's limit on request memory; above it, requests are refused
     */
    RequestMemory(long maxHeldBytes) {
        limit = Math.max(1, maxHeldBytes / 8);
        pauseAbove = pauseThreshold(maxHeldBytes);
    }

    /**
     * Returns the number of buffered bytes above which reads pause. The rest of {@code maxHeldBytes} is left for
     * granted requests and for one more read per connection.
     */
    static long pauseThreshold(long maxHeldBytes) {
        return maxHeldBytes / 8 * 3;
    }

    /**
     * Returns the limit on the bytes granted to one connection. This limit keeps a few stalled clients from taking all
     * the grants.
     */
    long connectionLimit() {
        return Math.max(1, limit / 4);
    }

    /**
     * Reserves memory and returns true, or queues the reservation and returns false.
     *
     * @param granted runs when a queued reservation succeeds, on any thread and under this object's lock; must not
     *     block
     */
    synchronized boolean reserve(long bytes, Runnable granted) {
        if (reserved < limit) {
            reserved += bytes;
            return true;
        }
        queue.addLast(new Claim(bytes, granted));
        return false;
    }

    /** Counts a request that has already arrived, even if that exceeds the limit. */
    synchronized void force(long bytes) {
        reserved += bytes;
    }

    synchronized void release(long bytes) {
        reserved -= bytes;
        while (reserved < limit && !queue.isEmpty()) {
            Claim claim = queue.removeFirst();
            reserved += claim.bytes;
            claim.granted.run();
        }
    }

    /** Counts bytes of unary requests that are in memory, with or without a grant. */
    void addBuffered(long bytes) {
        buffered.addAndGet(bytes);
    }

    /** Returns true if so many request bytes are buffered that the port's connections should pause reading. */
    boolean isScarce() {
        return buffered.get() > pauseAbove;
    }
}
