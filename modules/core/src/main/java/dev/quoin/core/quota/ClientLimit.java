package dev.quoin.core.quota;

import dev.quoin.protocol.quota.LimitRule;
import dev.quoin.protocol.quota.LimitUsage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** One rule for a user or an address on this member, with its rates, its counts and its leases. Thread-safe. */
public final class ClientLimit {
    /** The most releases and logins per second during a block. */
    private static final long BLOCKED_WRITES_PER_SECOND = 10;

    final LongAdder delayed = new LongAdder();
    final LongAdder rejected = new LongAdder();

    private final Rate reads = new Rate();
    private final Rate writes = new Rate();
    private final AtomicLong watches = new AtomicLong();
    private final GrantedLeases leases = new GrantedLeases();
    private volatile LimitRule rule = LimitRule.getDefaultInstance();

    ClientLimit() {}

    public LimitRule rule() {
        return rule;
    }

    /** Replaces the limits. The user or address must be the same. */
    void rule(LimitRule changed, long now) {
        reads.reset(changed.getMaxReadsPerSecond(), changed.getBlock(), now);
        long rate = changed.getMaxWritesPerSecond();
        boolean isCapped = changed.getBlock() && (rate == 0 || rate > BLOCKED_WRITES_PER_SECOND);
        writes.reset(isCapped ? BLOCKED_WRITES_PER_SECOND : rate, false, now);
        rule = changed;
    }

    public Rate reads() {
        return reads;
    }

    public Rate writes() {
        return writes;
    }

    public GrantedLeases leases() {
        return leases;
    }

    /** Changes the number of open watches. */
    public void addWatches(int count) {
        watches.addAndGet(count);
    }

    /** Returns true if the client has fewer watches than its limit times a factor. */
    public boolean allowsAnotherWatch(int factor) {
        long max = rule.getMaxWatches();
        return max == 0 || watches.get() < factor * max;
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
