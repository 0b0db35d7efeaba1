package dev.quoin.core.quota;

/**
 * Spaces operations evenly, after a burst of one second's operations. A request may cost more than that, and then
 * delays the following ones. Not thread-safe.
 */
final class Rate {
    private static final long SECOND = 1_000_000_000L;

    /** The time that one operation uses up, or 0 if the rate is unlimited. */
    private long intervalNanos;
    /** The time at which all operations so far are paid for. */
    private long paidAt;

    /** Sets the rate, and forgives all earlier operations. */
    void reset(long perSecond, long now) {
        intervalNanos = perSecond == 0 ? 0 : Math.ceilDiv(SECOND, perSecond);
        paidAt = now;
    }

    /** Returns the time for which a request with this many operations must wait. */
    long waitNanos(int operations, long now) {
        return operations == 0 || intervalNanos == 0 ? 0 : Math.max(0, paidAt - now - (SECOND - intervalNanos));
    }

    void take(int operations, long now) {
        paidAt = now + Math.max(0, paidAt - now) + operations * intervalNanos;
    }
}
