package dev.quoin.node;

import dev.quoin.control.corruption.CorruptionOptions;
import dev.quoin.core.lease.LeaseOptions;
import dev.quoin.core.maintenance.CompactionOptions;
import dev.quoin.core.maintenance.StoreOptions;
import dev.quoin.core.membership.ClusterOptions;
import dev.quoin.core.rpc.MeteringOptions;
import dev.quoin.core.rpc.RequestOptions;
import dev.quoin.core.watch.WatchOptions;

/** The options of all features. Each feature defines and documents its own record. */
public record FeatureOptions(
        RequestOptions requests,
        LeaseOptions leases,
        WatchOptions watch,
        StoreOptions store,
        ClusterOptions cluster,
        CorruptionOptions corruption,
        CompactionOptions compaction,
        AuthOptions auth,
        MeteringOptions metering) {
    /** The defaults of all features. */
    public static final FeatureOptions DEFAULT = new FeatureOptions(
            RequestOptions.DEFAULT,
            LeaseOptions.DEFAULT,
            WatchOptions.DEFAULT,
            StoreOptions.DEFAULT,
            ClusterOptions.DEFAULT,
            CorruptionOptions.DEFAULT,
            CompactionOptions.OFF,
            AuthOptions.DEFAULT,
            MeteringOptions.DEFAULT);

    /** Creates options with the default auth and metering settings. */
    public FeatureOptions(
            RequestOptions requests,
            LeaseOptions leases,
            WatchOptions watch,
            StoreOptions store,
            ClusterOptions cluster,
            CorruptionOptions corruption,
            CompactionOptions compaction) {
        this(
                requests,
                leases,
                watch,
                store,
                cluster,
                corruption,
                compaction,
                AuthOptions.DEFAULT,
                MeteringOptions.DEFAULT);
    }
}
