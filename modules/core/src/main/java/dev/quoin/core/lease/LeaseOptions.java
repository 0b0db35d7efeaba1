package dev.quoin.core.lease;

import java.time.Duration;

/**
 * The minimum lease TTL, and the priority of lease operations under load.
 *
 * @param minTtl the minimum TTL, rounded up to whole seconds; shorter TTLs are raised to it
 * @param fastKeepAlive whether a leader renews a known lease before it has applied all acknowledged entries
 * @param urgentRevokes whether leases are still revoked while other requests are refused for overload
 */
public record LeaseOptions(Duration minTtl, boolean fastKeepAlive, boolean urgentRevokes) {
    /** The defaults. The minimum TTL is 1.5 times the default election timeout. */
    public static final LeaseOptions DEFAULT = new LeaseOptions(Duration.ofMillis(1500), true, true);

    /** Returns the minimum TTL in seconds, rounded up. */
    public long minSeconds() {
        return Math.ceilDiv(minTtl.toNanos(), LeaseTiming.SECOND);
    }
}
