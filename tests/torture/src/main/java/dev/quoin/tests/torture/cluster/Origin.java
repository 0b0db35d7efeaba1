package dev.quoin.tests.torture.cluster;

import java.util.Locale;

/** The way in which a cluster comes into being before the faults begin. */
public enum Origin {
    /** All members found the cluster together. */
    FOUNDED,
    /** One member founds the cluster and keeps its flags. The others join as learners, as under kubeadm. */
    GROWN,
    /** etcd members found the cluster, and import their data into Quoin one at a time. */
    MIGRATED,
    /** All members are restored from one snapshot. */
    RESTORED,
    /** One survivor restarts with {@code --force-new-cluster}, and new members join it. */
    FORCED,
    /** Members of an earlier distribution found the cluster, and are upgraded one at a time. */
    UPGRADED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
