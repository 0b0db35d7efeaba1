package dev.quoin.server.config;

import dev.quoin.api.config.ConfigValues;
import java.time.Duration;

/**
 * A node's limits and its priorities under load. Sizes are in bytes.
 *
 * @param quotaBytes the operator's quota; 0 for the default, and negative for no limit
 */
public record NodeLimits(
        long quotaBytes,
        int maxTxnOps,
        int maxRequestBytes,
        long maxConcurrentStreams,
        Duration keepAliveMinTime,
        Duration keepAliveInterval,
        Duration keepAliveTimeout,
        Duration watchProgressInterval,
        boolean fastLeaseKeepAlive,
        boolean priorityRequest) {
    private static final long ETCD_QUOTA = 2L << 30;

    /** The rest of the volume is for a second store from a snapshot, for unmerged files, and for the log. */
    private static final long VOLUME_DIVISOR = 4;

    static NodeLimits read(ConfigValues values) {
        FeatureGates gates = FeatureGates.parse(values.text("feature-gates"));
        return new NodeLimits(
                values.number("quota-backend-bytes"),
                (int) values.number("max-txn-ops"),
                (int) values.number("max-request-bytes"),
                values.number("max-concurrent-streams"),
                values.duration("grpc-keepalive-min-time"),
                values.duration("grpc-keepalive-interval"),
                values.duration("grpc-keepalive-timeout"),
                values.duration("watch-progress-notify-interval"),
                gates.isOn(FeatureGates.FAST_LEASE_KEEP_ALIVE),
                gates.isOn(FeatureGates.PRIORITY_REQUEST));
    }

    /** Returns the quota for a volume, and for a backend that has been tested up to a size. */
    public long quotaOn(long volumeBytes, long testedBytes) {
        return quotaBytes != 0 ? quotaBytes : Math.max(ETCD_QUOTA, Math.min(volumeBytes / VOLUME_DIVISOR, testedBytes));
    }

    /** Returns the default quota while some member runs etcd, or 0 if the operator has set a quota. */
    public long quotaWithEtcd() {
        return quotaBytes != 0 ? 0 : ETCD_QUOTA;
    }
}
