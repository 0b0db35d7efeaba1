package dev.quoin.core.lease;

/**
 * A lease whose time runs. What is noted of it in the log counts when another leader takes over; so as long as
 * something is noted, or is about to be, a renewal must take the note back first, or the next leader would end the
 * lease too early.
 */
final class TimedLease {
    final long id;
    final long ttlSeconds;
    /** When the expiry queue next looks at this lease. The lessor's agent writes it, only outside that queue. */
    long expiryCheckAt;
    /** When the next checkpoint is due. Used only by the lessor's agent. */
    long checkpointAt;

    private volatile long endsAt;
    private boolean noted;
    private boolean noting;
    private int clearing;
    private boolean ending;

    /** What becomes of a renewal. */
    enum Renewal {
        DONE,
        /** A note must be taken back first, which has begun. */
        NOTE_IN_THE_WAY,
        /** The time of the lease is up. */
        TOO_LATE
    }

    /** @param endsAt when its time is up unless it is renewed */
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
     * Whether it may be revoked. From then on it cannot be renewed, also not by a thread that looked at the clock
     * before and was held up: its answer would come after the deletion of the lease's keys.
     */
    synchronized boolean end(long now) {
        ending |= hasEnded(now);
        return ending;
    }

    /** Begins its time anew. */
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

    /** The note was taken back, or that has failed; returns whether the lease's time has begun anew. */
    synchronized boolean endClearing(boolean cleared, long now) {
        clearing--;
        if (!cleared || ending) {
            return false;
        }
        endsAt = now + ttlSeconds * Pace.SECOND;
        return true;
    }

    /** The whole seconds to be noted now, begun ones counted; 0 where there is nothing to note. */
    synchronized long beginNote(long now) {
        long left = Math.ceilDiv(endsAt - now, Pace.SECOND);
        if (noting || clearing > 0 || left <= 0 || left >= ttlSeconds) {
            return 0;
        }
        noting = true;
        return left;
    }

    /** @param applied false where it is not known whether the note will be applied */
    synchronized void endNote(boolean applied) {
        noting = false;
        noted |= !applied;
    }

    /** The log has noted this. */
    synchronized void noted(long remainingSeconds) {
        noted = remainingSeconds > 0;
    }
}
