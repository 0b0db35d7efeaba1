package dev.quoin.core.quota;

/**
 * Spaces operations evenly, after a burst of one second's operations. A request may cost more than that, and then
 * delays the following ones. Not thread-safe.
 */
final class Rate {
    private static final long SECOND = 1_000_000_000L;
    /**
     * The longest delay that one request adds. It is below the maximum wait of a call with etcdctl's default timeout of
     * 5 s. Otherwise a client that sends one request at a time would fail after a large transaction.
     */
    private static final long MAX_CHARGE_NANOS = 3 * SECOND;

    /** The time between two operations, or 0 if the rate is unlimited. */
    private long intervalNanos;
    /** The time at which the full burst is available again. */
    private long refilledAt;

    /** Sets the rate, and makes the full burst available. */
    void reset(long perSecond, long now) {
        intervalNanos = perSecond == 0 ? 0 : Math.ceilDiv(SECOND, perSecond);
        refilledAt = now;
    }

    /** Returns the time for which a request with this many operations must wait. */
    long waitNanos(int operations, long now) {
        return operations == 0 || intervalNanos == 0 ? 0 : Math.max(0, refilledAt - now - (SECOND - intervalNanos));
    }

    void take(int operations, long now) {
        refilledAt = now + Math.max(0, refilledAt - now) + Math.min(operations * intervalNanos, MAX_CHARGE_NANOS);
    }
}
