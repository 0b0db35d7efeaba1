package dev.quoin.benchmarks.upkeep;

import dev.quoin.benchmarks.server.ServerSpec;
import dev.quoin.benchmarks.server.SnapshotFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings that all rounds share.
 *
 * @param valueBytes the size of random values, or null for the recorded pods
 * @param withLeases true to write a small Lease object before each version of a pod
 * @param etcdctl the program that saves snapshots, or null for the client beside each server
 * @param folder the parent of the data directories and snapshot files
 */
public record UpkeepPlan(
        Set<Row> rows,
        double gigabytes,
        @Nullable Integer valueBytes,
        int putsPerTxn,
        boolean withLeases,
        int pageSize,
        int nodes,
        Duration warmUp,
        Duration compactEvery,
        @Nullable Path etcdctl,
        Path folder,
        boolean keepData) {
    /** Throws if a selected row needs a program that the server lacks. */
    public void requireTools(ServerSpec server) {
        if (rows.contains(Row.SNAPSHOT) || rows.contains(Row.BUSY_SNAPSHOT)) {
            client(server);
        }
        if (rows.contains(Row.RESTORE)) {
            SnapshotFile.restorer(server);
        }
    }

    Path client(ServerSpec server) {
        return etcdctl != null
                ? etcdctl
                : server.tool("quoinctl", "etcdctl")
                        .orElseThrow(() -> new IllegalArgumentException(
                                "no quoinctl or etcdctl beside " + server.executable() + ": set --etcdctl"));
    }
}
