package dev.quoin.control.version;

import dev.quoin.api.host.Label;
import dev.quoin.api.host.Meters;
import dev.quoin.core.cluster.ClusterTable;
import dev.quoin.core.store.Store;
import dev.quoin.core.store.StoreView;
import java.util.HashSet;
import java.util.Set;

/**
 * Exports the cluster version as a metric. The cluster version is lower than this member's version if the cluster has
 * older etcd members. Used by one thread at a time.
 */
public final class VersionGauge {
    private final Meters meters;
    private final Store store;
    private final Set<String> shown = new HashSet<>();

    /** Creates the gauge with a series for the member's own version. */
    public VersionGauge(Meters meters, Store store, String own) {
        this.meters = meters;
        this.store = store;
        show(own);
    }

    /** Registers, if necessary, a series that is 1 while the cluster has this version. */
    void show(String version) {
        String minor = minor(version);
        if (shown.add(minor)) {
            meters.gauge(
                    "etcd_cluster_version",
                    "Which version is running. 1 for 'cluster_version' label with current cluster version",
                    () -> isAgreed(minor) ? 1 : 0,
                    new Label("cluster_version", minor));
        }
    }

    private boolean isAgreed(String minor) {
        try (StoreView view = store.openView()) {
            String agreed = ClusterTable.version(view.backend());
            return agreed != null && minor(agreed).equals(minor);
        }
    }

    private static String minor(String version) {
        return version.substring(0, version.lastIndexOf('.'));
    }
}
