package dev.quoin.core.lease;

import dev.quoin.api.host.Clock;

/**
 * The monotonic clock that times leases. If applying a batch takes longer than {@link LeaseTiming#TICK}, the clock
 * stops until the batch is committed.
 *
 * <p>The clock stops because some renewals have to wait for the apply thread, and their leases must not expire during
 * that wait. If the cluster uses a shared log, every renewal waits. In any cluster, a renewal waits if it clears a
 * checkpoint. A waiting renewal also delays the later renewals in its stream.
 *
 * <p>No revocation could be applied while the clock is stopped anyway. The clock never runs faster than the host's
 * clock, so it cannot make a lease expire early.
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
        // Read the host time before the state. In the opposite order, the clock could stop between the two reads. The
        // result would then be too high, and leases would expire early.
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
