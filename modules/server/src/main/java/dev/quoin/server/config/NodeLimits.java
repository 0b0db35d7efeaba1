package dev.quoin.server.config;

import dev.quoin.api.config.ConfigValues;
import java.time.Duration;

/** A node's limits and its priorities under load. Sizes are in bytes. */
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
    private static final long DEFAULT_QUOTA = 2L << 30;

    static NodeLimits read(ConfigValues values) {
        long quota = values.number("quota-backend-bytes");
        FeatureGates gates = FeatureGates.parse(values.text("feature-gates"));
        return new NodeLimits(
                quota == 0 ? DEFAULT_QUOTA : quota,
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
}
