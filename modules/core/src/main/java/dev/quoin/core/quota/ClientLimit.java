package dev.quoin.core.quota;

import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** One rule for a user or an address on this member, with its rates, its counts and its leases. Thread-safe. */
public final class ClientLimit {
    /** The rates are guarded by the lock of {@link ClientLimits}. */
    final Rate reads = new Rate();

    final Rate writes = new Rate();
    final LongAdder delayed = new LongAdder();
    final LongAdder rejected = new LongAdder();

    private final AtomicLong watches = new AtomicLong();
    private final GrantedLeases leases = new GrantedLeases();
    private volatile LimitRule rule = LimitRule.getDefaultInstance();

    ClientLimit() {}

    public LimitRule rule() {
        return rule;
    }

    /** Replaces the limits. The user or address must be the same. */
    void rule(LimitRule changed, long now) {
        reads.reset(changed.getMaxReadsPerSecond(), now);
        writes.reset(changed.getMaxWritesPerSecond(), now);
        rule = changed;
    }

    public GrantedLeases leases() {
        return leases;
    }

    /** Changes the number of open watches. */
    public void addWatches(int count) {
        watches.addAndGet(count);
    }

    public boolean allowsAnotherWatch() {
        long max = rule.getMaxWatches();
        return max == 0 || watches.get() < max;
    }

    LimitUsage report() {
        return LimitUsage.newBuilder()
                .setRule(rule)
                .setWatches(watches.get())
                .setDelayed(delayed.sum())
                .setRejected(rejected.sum())
                .build();
    }
}
