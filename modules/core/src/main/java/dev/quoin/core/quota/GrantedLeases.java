package dev.quoin.core.quota;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The leases that this member has granted under one rule. The store records no owner for a lease, so earlier leases do
 * not count. A lease that has ended counts until the next {@link #prune}. Thread-safe.
 */
public final class GrantedLeases {
    /** Keeps the lookups of one rule to a few percent of a core. */
    private static final long PAUSE_NANOS_PER_LEASE = 100_000;

    @GuardedBy("this")
    private final Set<Long> ids = new HashSet<>();

    @GuardedBy("this")
    private int inFlight;

    @GuardedBy("this")
    private long prunedAt;

    @GuardedBy("this")
    private long pauseNanos;

    GrantedLeases() {}

    /** Counts a grant in flight, unless there are {@code max} leases. Call {@link #settle} afterwards. */
    public synchronized boolean reserve(long max) {
        boolean fits = ids.size() + inFlight < max;
        inFlight += fits ? 1 : 0;
        return fits;
    }

    /** Ends a reservation with the ID of the new lease, or with 0 if the grant has failed. */
    public synchronized void settle(long id) {
        inFlight--;
        if (id != 0) {
            ids.add(id);
        }
    }

    /** Returns the time until {@link #prune} has an effect again. */
    public synchronized long nanosUntilPrune(long now) {
        return pauseNanos == 0 ? 0 : Math.max(0, pauseNanos - (now - prunedAt));
    }

    /** Forgets the leases that have ended, unless it has done so recently. The lookups run outside the lock. */
    public void prune(LongPredicate exists, long now) {
        List<Long> ended = due(now).stream().filter(id -> !exists.test(id)).toList();
        synchronized (this) {
            ended.forEach(ids::remove);
        }
    }

    private synchronized List<Long> due(long now) {
        if (nanosUntilPrune(now) > 0) {
            return List.of();
        }
        prunedAt = now;
        pauseNanos = ids.size() * PAUSE_NANOS_PER_LEASE;
        return List.copyOf(ids);
    }
}
