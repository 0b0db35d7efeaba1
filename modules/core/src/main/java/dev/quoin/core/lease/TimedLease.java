package dev.quoin.core.lease;

/**
 * A lease that the leader is timing. The next leader starts from the checkpoint in the log. So while a checkpoint
 * exists or is in flight, a renewal must clear it first, or the next leader would expire the lease too early.
 */
final class TimedLease {
    final long id;
    final long ttlSeconds;
    /** The time of the next expiry check. The lessor's agent writes it, and only while the lease is not queued. */
    long expiryCheckAt;
    /** The time of the next checkpoint. Used only by the lessor's agent. */
    long checkpointAt;

    private volatile long endsAt;
    private boolean noted;
    private boolean noting;
    private int clearing;
    private boolean ending;

    /** The result of a renewal. */
    enum Renewal {
        DONE,
        /** A checkpoint must be cleared first. The caller must then call {@link TimedLease#endClearing}. */
        NOTE_IN_THE_WAY,
        /** The lease has expired. */
        TOO_LATE
    }

    /** Creates a lease that expires at {@code endsAt} unless it is renewed. */
    TimedLease(LeaseTable.Row row, long endsAt) {
        this.id = row.id();
        this.ttlSeconds = row.ttlSeconds();
        this.endsAt = endsAt;
        this.noted = row.remainingSeconds() > 0;
    }

    long endsAt() {
        return endsAt;
    }

    boolean hasEnded(long now) {
        return endsAt - now <= 0;
    }

    /**
     * Returns true if the lease may be revoked. From then on it cannot be renewed, even by a delayed thread that read
     * the clock earlier, because that renewal would be acknowledged after the lease's keys were deleted.
     */
    synchronized boolean end(long now) {
        ending |= hasEnded(now);
        return ending;
    }

    /** Restarts the TTL, unless the lease has expired or a checkpoint must be cleared first. */
    synchronized Renewal renew(long now) {
        if (end(now)) {
            return Renewal.TOO_LATE;
        }
        if (noted || noting || clearing > 0) {
            clearing++;
            return Renewal.NOTE_IN_THE_WAY;
        }
        endsAt = now + ttlSeconds * Pace.SECOND;
        return Renewal.DONE;
    }

    /** Ends an attempt to clear the checkpoint, and returns true if the lease was renewed. */
    synchronized boolean endClearing(boolean cleared, long now) {
        clearing--;
        if (!cleared || ending) {
            return false;
        }
        endsAt = now + ttlSeconds * Pace.SECOND;
        return true;
    }

    /**
     * Begins a checkpoint. Returns the remaining TTL in seconds, rounded up, or 0 if no checkpoint should be proposed.
     */
    synchronized long beginNote(long now) {
        long left = Math.ceilDiv(endsAt - now, Pace.SECOND);
        if (noting || clearing > 0 || left <= 0 || left >= ttlSeconds) {
            return 0;
        }
        noting = true;
        return left;
    }

    /** Ends a checkpoint. If {@code applied} is false, its outcome is unknown, so it is assumed to exist. */
    synchronized void endNote(boolean applied) {
        noting = false;
        noted |= !applied;
    }

    /** Records an applied checkpoint. */
    synchronized void noted(long remainingSeconds) {
        noted = remainingSeconds > 0;
    }
}
