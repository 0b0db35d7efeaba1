package dev.quoin.transport.grpc.client;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when the connections of a port may receive large requests.
 *
 * <p>It counts the full size of each request that a client was asked to send, and the complete requests that wait for
 * the member. Both go away without further grants, so partly received requests cannot deadlock: see {@link Intake}. A
 * grant is given while the sum is below the limit, so a request of any size gets one. Thread-safe.
 */
final class RequestMemory {

    private final long limit;
    private final long pauseAbove;
    private final AtomicLong buffered = new AtomicLong();

    // Guarded by this. Invariant: the queue is empty while reserved < limit.
    private final ArrayDeque<Claim> queue = new ArrayDeque<>();
    private long reserved;

    private record Claim(long bytes, Runnable granted) {}

    /**
     * Creates the accounting for one port.
     *
     * @param maxHeldBytes the memory of the port above which requests are refused
     */
    RequestMemory(long maxHeldBytes) {
        limit = Math.max(1, maxHeldBytes / 8);
        pauseAbove = pauseThreshold(maxHeldBytes);
    }

    /** Returns the threshold for pausing reads. The rest is for granted requests and one more read per connection. */
    static long pauseThreshold(long maxHeldBytes) {
        return maxHeldBytes / 8 * 3;
    }

    /** Returns one connection's share of the grants, so that a few stalled clients cannot take them all. */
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

    /** Returns true if clients have sent so much without a grant that reading from their connections should pause. */
    boolean isScarce() {
        return buffered.get() > pauseAbove;
    }
}
