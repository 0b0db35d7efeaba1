package dev.quoin.core.propose;

import dev.quoin.core.wire.WireReader;
import dev.quoin.protocol.internal.InternalRaftRequest;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the requests that this member has proposed and not yet applied.
 *
 * <p>The limit applies to the total cost of these requests. The cost of a request is at least its size, so the limit
 * bounds memory. The limit also adapts to the total cost of the recently applied requests. A slow backend thus has less
 * work in flight, and admitted requests do not time out.
 *
 * <p>Invariant: a request is admitted only while the cost in flight is below the limit. The request's own cost is not
 * considered, so a request of any size is eventually admitted. The limit is therefore exceeded by at most one request,
 * not counting requests that were added with {@link #force}. Any thread may acquire and release; one thread calls
 * {@link #adapt}.
 */
final class InFlightLimit {

    /**
     * The upper bound of the limit. A leader accepts 16 MiB from each member, and the limit plus one more request must
     * fit in that amount.
     */
    private static final long MAX_LIMIT = 12 << 20;

    private static final long MIN_LIMIT = 2 << 20;

    /**
     * The fixed cost of each request. It keeps the number of small requests in flight below the capacity of the
     * consensus engine's queue.
     */
    private static final int REQUEST_COST = 2048;

    /** The fixed cost of each operation in a transaction, because even a small key takes time to apply. */
    private static final int OPERATION_COST = 512;

    /** The target latency is the request timeout divided by this value. */
    private static final int TIMEOUT_DIVISOR = 5;

    private final long max;
    private final long min;
    private final long targetNanos;
    private final AtomicLong inFlight = new AtomicLong();
    private final AtomicLong appliedSinceAdapt = new AtomicLong();
    private volatile long limit;
    private volatile long lastProgress;

    // Owned by the thread that calls adapt.
    private long lastAdapt;
    private double recentlyApplied;

    InFlightLimit(long maxBytes, long timeoutNanos, long nowNanos) {
        max = Math.clamp(maxBytes, 1, MAX_LIMIT);
        min = Math.min(max, MIN_LIMIT);
        targetNanos = Math.max(1, timeoutNanos / TIMEOUT_DIVISOR);
        limit = min;
        lastProgress = nowNanos;
        lastAdapt = nowNanos;
    }

    static long cost(Proposal proposal) {
        long cost = REQUEST_COST + (long) proposal.request().remaining();
        if (proposal.operation() == InternalRaftRequest.TXN_FIELD_NUMBER) {
            WireReader operations = new WireReader();
            operations.reset(proposal.request());
            while (operations.next()) {
                cost += OPERATION_COST;
            }
        }
        return cost;
    }

    boolean tryAcquire(long cost) {
        for (long current = inFlight.get(); current < limit; current = inFlight.get()) {
            if (inFlight.compareAndSet(current, current + cost)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the cost of a request that must not wait, even if the limit has been reached. */
    void force(long cost) {
        inFlight.addAndGet(cost);
    }

    void release(long cost, boolean applied) {
        if (applied) {
            appliedSinceAdapt.addAndGet(cost);
        }
        inFlight.addAndGet(-cost);
    }

    /** Returns the last time at which {@link #adapt} found that a request had been applied. */
    long lastProgress() {
        return lastProgress;
    }

    /**
     * Sets the limit to a decaying sum of the costs of applied requests. This sum approximates the throughput
     * multiplied by the target latency.
     */
    void adapt(long nowNanos) {
        long applied = appliedSinceAdapt.getAndSet(0);
        if (applied > 0) {
            lastProgress = nowNanos;
        }
        recentlyApplied = (recentlyApplied + applied) * targetNanos / (targetNanos + nowNanos - lastAdapt);
        lastAdapt = nowNanos;
        limit = Math.clamp((long) recentlyApplied, min, max);
    }
}
