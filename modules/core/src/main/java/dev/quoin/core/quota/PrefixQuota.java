package dev.quoin.core.quota;

import dev.quoin.core.store.PrefixUsage;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.quota.QuotaRule;
import dev.quoin.protocol.quota.QuotaUsage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One rule on this member: the usage of its prefix, the space that writes in flight have reserved, and a token bucket.
 *
 * <p>A write holds its reservation until its outcome is known, and the usage grows before that. Every accepted write is
 * therefore in at least one of the two, and concurrent writes through this member cannot exceed a limit together.
 * {@link #check}, {@link #reserve} and {@link #release} must be called under the lock of {@link QuotaAdmission}.
 */
final class PrefixQuota {
    private static final Logger LOG = LoggerFactory.getLogger(PrefixQuota.class);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long LOG_INTERVAL = TimeUnit.MINUTES.toNanos(1);
    /** Leaves space for one more version of every key, but still bounds a client that only pretends to delete. */
    private static final int DELETION_FACTOR = 2;

    final PrefixUsage usage;
    private volatile QuotaRule rule;

    private long reservedBytes;
    private long reservedKeys;
    /** At most the puts of one second. A large transaction may leave a debt, because it could never fit otherwise. */
    private double tokens = Double.POSITIVE_INFINITY;

    private long refilledAt;
    private long loggedAt;

    private final LongAdder writes = new LongAdder();
    private final LongAdder spaceRejections = new LongAdder();
    private final LongAdder rateRejections = new LongAdder();

    PrefixQuota(QuotaRule rule, long now) {
        this.rule = rule;
        this.usage = new PrefixUsage(rule.getPrefix().toByteArray());
        this.refilledAt = now;
        this.loggedAt = now - LOG_INTERVAL;
    }

    QuotaRule rule() {
        return rule;
    }

    /** Replaces the limits. The prefix must be the same. */
    void rule(QuotaRule changed) {
        rule = changed;
    }

    /** Returns null if a demand fits. Otherwise counts the rejection and returns its error. */
    @Nullable
    EtcdError check(Demand demand, long now) {
        QuotaRule limits = rule;
        long maxBytes = limits.getMaxBytes() * (demand.isDeletion() ? DELETION_FACTOR : 1);
        if (exceeds(maxBytes, usage.bytes() + reservedBytes + demand.bytes())) {
            rejected(spaceRejections, "bytes", now);
            return EtcdError.NO_SPACE;
        }
        // Reservations ignore deletions, because concurrent transactions may delete the same keys.
        if (demand.keys() > 0 && exceeds(limits.getMaxKeys(), usage.keys() + reservedKeys + demand.netKeys())) {
            rejected(spaceRejections, "keys", now);
            return EtcdError.NO_SPACE;
        }
        refill((double) limits.getMaxWritesPerSecond(), now);
        if (tokens < 1) {
            rejected(rateRejections, "writes-per-second", now);
            return EtcdError.REQUEST_TOO_MANY_REQUESTS;
        }
        return null;
    }

    private static boolean exceeds(long limit, long used) {
        return limit > 0 && used > limit;
    }

    private void refill(double rate, long now) {
        double seconds = (double) (now - refilledAt) / NANOS_PER_SECOND;
        tokens = rate == 0 ? Double.POSITIVE_INFINITY : Math.min(rate, tokens + seconds * rate);
        refilledAt = now;
    }

    private void rejected(LongAdder counter, String limit, long now) {
        counter.increment();
        if (now - loggedAt >= LOG_INTERVAL) {
            loggedAt = now;
            LOG.atWarn()
                    .addKeyValue("prefix", StoredRules.name(rule.getPrefix()))
                    .addKeyValue("limit", limit)
                    .addKeyValue("used-bytes", usage.bytes())
                    .addKeyValue("used-keys", usage.keys())
                    .log("rejecting writes that exceed a prefix quota");
        }
    }

    void reserve(Demand demand) {
        reservedBytes += demand.bytes();
        reservedKeys += demand.keys();
        tokens -= (double) demand.puts();
        writes.add(demand.puts());
    }

    void release(Demand demand) {
        reservedBytes -= demand.bytes();
        reservedKeys -= demand.keys();
    }

    QuotaUsage report() {
        // Read this first, so that the figures are exact if the report says so.
        boolean counting = !usage.isComplete();
        return QuotaUsage.newBuilder()
                .setRule(rule)
                .setCounting(counting)
                .setUsedBytes(usage.bytes())
                .setUsedKeys(usage.keys())
                .setWrites(writes.sum())
                .setSpaceRejections(spaceRejections.sum())
                .setRateRejections(rateRejections.sum())
                .build();
    }
}
