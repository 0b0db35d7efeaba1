package dev.quoin.core.lease;

import dev.quoin.api.host.Clock;

/**
 * The monotonic clock that times leases. It stops while a batch takes longer than {@link LeaseTiming#TICK} to apply.
 *
 * <p>Some renewals wait for the apply thread: all on a shared log, those that clear a checkpoint, and those behind them
 * in the same stream. Their leases must not expire meanwhile. No revocation could be applied in that time anyway. The
 * clock never runs faster than the host's, so it cannot end a lease early.
 *
 * <p>The apply thread is the only writer. Any thread may read the time.
 */
final class LeaseClock {
    private final Clock host;
    private volatile State state = new State(0, false, 0);

    /**
     * The time for which the clock has been stopped.
     *
     * @param stoppedNanos the total time for which earlier batches stopped the clock
     * @param applying whether a batch is being applied
     * @param stopsAt the host time at which that batch stops the clock
     */
    private record State(long stoppedNanos, boolean applying, long stopsAt) {
        long stoppedUntil(long hostNanos) {
            return stoppedNanos + (applying ? Math.max(0, hostNanos - stopsAt) : 0);
        }
    }

    LeaseClock(Clock host) {
        this.host = host;
    }

    long now() {
        // Read the host time first. A state older than the time could miss a stop, and leases would expire.
        long hostNanos = host.nanoTime();
        return hostNanos - state.stoppedUntil(hostNanos);
    }

    /** Marks the start of a batch. Further calls before {@link #batchCommitted} have no effect. */
    void batchStarted() {
        State current = state;
        if (!current.applying()) {
            state = new State(current.stoppedNanos(), true, host.nanoTime() + LeaseTiming.TICK);
        }
    }

    void batchCommitted() {
        State current = state;
        if (current.applying()) {
            state = new State(current.stoppedUntil(host.nanoTime()), false, 0);
        }
    }
}
