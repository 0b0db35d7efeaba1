package dev.quoin.core.lease;

/** The rate at which a leader expires leases. Times are in nanoseconds. */
final class LeaseTiming {
    static final long SECOND = 1_000_000_000L;
    /** The interval between expiry checks. */
    static final long TICK = SECOND / 2;
    /** The maximum number of revocations proposed per tick. The rest wait for the next tick. */
    static final int REVOKES_PER_TICK = 500;

    private LeaseTiming() {}
}
