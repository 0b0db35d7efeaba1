package dev.quoin.core.lease;

import org.jspecify.annotations.Nullable;

/**
 * A lease that the leader is timing. After a leader change, the new leader resumes from the lease's checkpoint in the
 * log. A renewal must therefore first clear any checkpoint that exists or is in flight, or the new leader would expire
 * the lease too early.
 */
final class TimedLease {
    final long id;
    final long ttlSeconds;
    /** The time of the next expiry check. The lessor's agent writes it, and only while the lease is not queued. */
    long expiryCheckAt;
    /** The time of the next checkpoint. Used only by the lessor's agent. */
    long checkpointAt;
    /** Used only by {@link LeaseIndex}, under its lock. */
    @Nullable
    TimedLease nextInBucket;

    private volatile long expiresAt;
    private boolean checkpointed;
    private boolean checkpointInFlight;
    private int clearing;
    private boolean ending;

    /** The result of a renewal. */
    enum Renewal {
        DONE,
        /** A checkpoint must be cleared first. The caller must then call {@link TimedLease#endClearing}. */
        HAS_CHECKPOINT,
        /** The lease has expired. */
        TOO_LATE
    }

    /** Creates a lease that expires at {@code expiresAt} unless it is renewed. */
    TimedLease(LeaseTable.Row row, long expiresAt) {
        this.id = row.id();
        this.ttlSeconds = row.ttlSeconds();
        this.expiresAt = expiresAt;
        this.checkpointed = row.remainingSeconds() > 0;
    }

    long expiresAt() {
        return expiresAt;
    }

    boolean hasExpired(long now) {
        return expiresAt - now <= 0;
    }

    /**
     * Returns true if the lease has expired and may be revoked. Once this method has returned true, the lease cannot be
     * renewed, even by a delayed thread that read the clock before the expiry. If that renewal were allowed, it could
     * be acknowledged after the lease's keys were deleted.
     */
    synchronized boolean end(long now) {
        ending |= hasExpired(now);
        return ending;
    }

    /** Restarts the TTL, unless the lease has expired or a checkpoint must be cleared first. */
    synchronized Renewal renew(long now) {
        if (end(now)) {
            return Renewal.TOO_LATE;
        }
        if (hasCheckpoint() || clearing > 0) {
            clearing++;
            return Renewal.HAS_CHECKPOINT;
        }
        expiresAt = now + ttlSeconds * LeaseTiming.SECOND;
        return Renewal.DONE;
    }

    /** Ends an attempt to clear the checkpoint, and returns true if the lease was renewed. */
    synchronized boolean endClearing(boolean cleared, long now) {
        clearing--;
        if (!cleared || ending) {
            return false;
        }
        expiresAt = now + ttlSeconds * LeaseTiming.SECOND;
        return true;
    }

    /**
     * Begins a checkpoint. Returns the remaining TTL in seconds, rounded up, or 0 if no checkpoint should be proposed.
     */
    synchronized long beginCheckpoint(long now) {
        long left = Math.ceilDiv(expiresAt - now, LeaseTiming.SECOND);
        if (checkpointInFlight || clearing > 0 || left <= 0 || left >= ttlSeconds) {
            return 0;
        }
        checkpointInFlight = true;
        return left;
    }

    /**
     * Ends an attempt to checkpoint the lease. If {@code applied} is false, the outcome is unknown, so the checkpoint
     * is assumed to exist.
     */
    synchronized void endCheckpoint(boolean applied) {
        checkpointInFlight = false;
        checkpointed |= !applied;
    }

    /** Records an applied checkpoint. */
    synchronized void checkpointed(long remainingSeconds) {
        checkpointed = remainingSeconds > 0;
    }

    /** Returns true if a checkpoint exists or may still be applied. */
    synchronized boolean hasCheckpoint() {
        return checkpointed || checkpointInFlight;
    }
}
