package dev.quoin.core.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Spaces operations evenly, after a burst of one second's operations. A batch of operations is served at once, and paid
 * off afterwards. Meanwhile, single operations get every second turn, and further batches none. Thread-safe.
 *
 * <p>Any 10 s therefore have at most twice the rate: the burst, 10 s of turns, and the debt of one batch.
 */
public final class Rate {
    private static final long SECOND = 1_000_000_000L;
    private static final long MAX_BATCH_NANOS = 9 * SECOND;

    /** The time between two operations, or 0 if the rate is unlimited. */
    @GuardedBy("this")
    private long intervalNanos;
    /** The time at which the full burst is available again. */
    @GuardedBy("this")
    private long refilledAt;

    @GuardedBy("this")
    private long takenAt;

    @GuardedBy("this")
    private boolean isClosed;

    Rate() {}

    /** Sets the rate, and makes the full burst available. A closed rate has no turns. */
    synchronized void reset(long perSecond, boolean closes, long now) {
        isClosed = closes;
        intervalNanos = perSecond == 0 ? 0 : Math.ceilDiv(SECOND, perSecond);
        refilledAt = now;
        takenAt = now;
    }

    /** Returns true if a batch is too large ever to be served. */
    public synchronized boolean isExceededBy(int operations) {
        // The interval is rounded up by less than 1 ns.
        return operations * (intervalNanos - 1) > MAX_BATCH_NANOS;
    }

    /** Returns the time for which a batch or a single operation must wait. */
    public synchronized long waitNanos(boolean isBatch, long now) {
        if (isClosed) {
            return SECOND;
        }
        long wait = intervalNanos == 0 ? 0 : refilledAt - now - (SECOND - intervalNanos);
        return Math.max(0, isBatch ? wait : Math.min(wait, takenAt + 2 * intervalNanos - now));
    }

    public synchronized void take(int operations, long now) {
        refilledAt = now + Math.max(0, refilledAt - now) + operations * intervalNanos;
        takenAt = now;
    }
}
