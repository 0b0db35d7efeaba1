package dev.quoin.api.internal;

import dev.quoin.api.host.Meters;

/**
 * Defines etcd's histogram of backend commits. A commit in etcd writes a batch to the store and makes it durable, and
 * later writes wait for it. In Quoin, the store's commit and the log's sync share that work, so both are observed. The
 * store's background sync is not: it is long even on a healthy disk, and no write waits for it.
 */
public final class CommitDurations {
    private CommitDurations() {}

    /** Returns a handle to the histogram. */
    public static Meters.Histogram of(Meters meters) {
        return meters.histogram(
                "etcd_disk_backend_commit_duration_seconds",
                "The latency distributions of commit called by backend.",
                Meters.exponential(0.001, 2, 14));
    }
}
