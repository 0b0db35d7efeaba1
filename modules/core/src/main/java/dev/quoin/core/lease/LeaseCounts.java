package dev.quoin.core.lease;

import java.util.concurrent.atomic.LongAdder;

/** Counts the lease events on this member. Thread-safe. */
public final class LeaseCounts {
    /** Applied grants. */
    public final LongAdder granted = new LongAdder();
    /** Applied revocations, including those of expired leases. */
    public final LongAdder revoked = new LongAdder();
    /** Renewals that this member served as the leader. */
    public final LongAdder renewed = new LongAdder();
    /** Leases that expired while this member was the leader. */
    public final LongAdder expired = new LongAdder();

    /** Creates counters that start at 0. */
    public LeaseCounts() {}
}
