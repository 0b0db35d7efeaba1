package dev.quoin.benchmarks.compare;

import dev.quoin.benchmarks.load.Workload;
import dev.quoin.benchmarks.report.DiskRow;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Attributes the writes and syncs of a server's first member to consecutive workloads. */
final class DiskMeter {
    private static final String PUTS = "etcd_mvcc_put_total";
    private static final String LOG_SYNCS = "etcd_disk_wal_fsync_duration_seconds_count";
    private static final String STORE_SYNCS = "quoin_store_sync_duration_seconds_count";

    /** Each commit of etcd's backend is a sync. Quoin's are not. */
    private static final String ETCD_STORE_SYNCS = "etcd_disk_backend_commit_duration_seconds_count";

    private Map<String, Double> earlier = Map.of();
    private Map<String, Double> beforeLoad = Map.of();
    private long earlierBytes;
    private boolean hasSyncedData;

    /** Notes a restart, which syncs the store and resets the counters. */
    void restarted() {
        earlier = Map.of();
        beforeLoad = Map.of();
        earlierBytes = 0;
        hasSyncedData = true;
    }

    /** Excludes the bytes written so far, because only some servers defragment a restored snapshot. */
    void restored(long writtenBytes) {
        earlierBytes = writtenBytes;
    }

    /** Notes the end of the filling. Its syncs do not cover the writes of the workload that follows. */
    void filled(Map<String, Double> metrics) {
        trackSyncs(metrics);
    }

    private void trackSyncs(Map<String, Double> metrics) {
        hasSyncedData = rose(metrics, STORE_SYNCS) || (hasSyncedData && !rose(metrics, PUTS));
        beforeLoad = metrics;
    }

    private boolean rose(Map<String, Double> metrics, String name) {
        return metrics.getOrDefault(name, 0.0) > beforeLoad.getOrDefault(name, 0.0);
    }

    /** Returns the activity since the previous call, given the member's cumulative counters. */
    DiskRow next(int round, String server, Workload workload, Map<String, Double> metrics, long writtenBytes) {
        Double puts = increase(metrics, PUTS);
        Double syncs = increase(metrics, metrics.containsKey(STORE_SYNCS) ? STORE_SYNCS : ETCD_STORE_SYNCS);
        boolean wrote = puts != null && puts > 0;
        trackSyncs(metrics);
        boolean missed = metrics.containsKey(STORE_SYNCS) && !hasSyncedData && (wrote || workload.needsData());
        DiskRow row = new DiskRow(
                round,
                server,
                workload.text(),
                writtenBytes - earlierBytes,
                puts,
                increase(metrics, LOG_SYNCS),
                syncs,
                missed);
        earlier = metrics;
        earlierBytes = writtenBytes;
        return row;
    }

    private @Nullable Double increase(Map<String, Double> metrics, String name) {
        Double value = metrics.get(name);
        return value == null ? null : value - earlier.getOrDefault(name, 0.0);
    }
}
