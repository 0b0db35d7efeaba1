package dev.quoin.core.maintenance;

import dev.quoin.api.host.Disk;
import dev.quoin.core.cluster.Alarms;
import dev.quoin.core.cluster.MemberContext;
import dev.quoin.core.cluster.PeerVersions;
import dev.quoin.core.cluster.QuotaReport;
import dev.quoin.core.store.StoreView;
import dev.quoin.protocol.rpc.AlarmType;
import java.util.Collection;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the size of the quota. A flag applies as given. Members without the flag converge on one default:
 *
 * <ol>
 *   <li>The target is the largest quota that a majority of the voters allows.
 *   <li>If the data uses at most half of the target, the target applies.
 *   <li>Otherwise the quota does not fall: the largest of the target and the members' current defaults applies.
 *   <li>If no member has a default yet, as after a restore, the target is doubled until the data fits.
 * </ol>
 *
 * <p>The default is not in the replicated state, because etcd members, earlier releases and snapshot files would lose
 * it. If a majority reports no quota, there is no target, and that majority enforces its own limits.
 *
 * <p>Confined to the agent that updates {@link PeerVersions}, except where noted.
 */
public final class QuotaSize {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaSize.class);
    /** Writes that precede the alarm leave a full store above its quota, by less than this factor. */
    private static final double MAX_OVERSHOOT = 1.25;

    /** Above this fraction of etcd's default quota, the rollback check requires a larger quota on etcd. */
    private static final double FITS_ETCD_BELOW = 0.8;

    private final MemberContext context;
    private final StoreOptions options;
    private final PeerVersions peers;
    private final QuotaFile file;
    private boolean isCaughtUp;
    private boolean hadEtcd;
    private boolean isLimitedByEtcd;
    private volatile long agreed;
    private volatile long bytes;
    private volatile long deletionSpace;

    public QuotaSize(MemberContext context, StoreOptions options, PeerVersions peers, Disk disk) {
        this.file = new QuotaFile(disk, options.quotaFile());
        this.context = context;
        this.options = options;
        this.peers = peers;
        this.bytes = options.quotaBytes();
        warnIfUntested();
    }

    /** Allows decisions. They would be wrong while the store still lacks data or alarms of the cluster. */
    public void caughtUp() {
        isCaughtUp = true;
        update(context.store().inUseBytes());
    }

    /** Returns the report for the other members. Thread-safe. */
    public QuotaReport report() {
        return new QuotaReport(Math.max(0, options.quotaBytes()), agreed, deletionSpace);
    }

    /** Returns the quota; 0 or less for no limit. Thread-safe. */
    long bytes() {
        return bytes;
    }

    /** Returns true if the size exceeds a quota that this member enforces. */
    boolean isExceededBy(long used) {
        return bytes > 0 && used > bytes && (!options.isDefaultQuota() || agreed > 0 || isLimitedByEtcd);
    }

    /** Follows the size of the data and the members' latest reports. */
    void update(long used) {
        if (!options.isDefaultQuota()) {
            return;
        }
        if (isCaughtUp) {
            agreed = agree(used);
            file.update(agreed, used);
            if (peers.hasEtcd() != hadEtcd) {
                hadEtcd = !hadEtcd;
                // If the store is already larger, the etcd member must have a larger quota, which it enforces itself.
                isLimitedByEtcd = hadEtcd && used <= options.quotaWithEtcdBytes() * FITS_ETCD_BELOW;
            }
        }
        long withoutEtcd = agreed > 0 ? agreed : doubledToFit(options.quotaBytes(), used);
        long next = isLimitedByEtcd ? options.quotaWithEtcdBytes() : withoutEtcd;
        if (next != bytes) {
            bytes = next;
            LOG.atInfo()
                    .addKeyValue("quota-size-bytes", next)
                    .addKeyValue("in-use-bytes", used)
                    .log("adjusted the default backend quota to the cluster and its data");
            warnIfUntested();
        }
    }

    private void warnIfUntested() {
        if (bytes > options.testedBytes()) {
            LOG.atWarn()
                    .addKeyValue("quota-size-bytes", bytes)
                    .addKeyValue("tested-size-bytes", options.testedBytes())
                    .log("the backend quota exceeds the tested size of this member's store; "
                            + "if the data is smaller, set --quota-backend-bytes to that size on all members");
        }
    }

    /** Reports this member's space for deletions, and returns the part of it that a majority of the voters has too. */
    long commonDeletionSpace(long own) {
        deletionSpace = own == Long.MAX_VALUE ? 0 : Math.max(1, own);
        Map<Long, QuotaReport> reports = peers.quotas();
        long[] ascending = context.consensus().status().membership().voters().stream()
                .mapToLong(id -> reports.getOrDefault(id, QuotaReport.NONE).deletionBytes())
                .map(space -> space == 0 ? own : Math.min(own, space))
                .sorted()
                .toArray();
        return ascending.length == 0 || !context.consensus().needsQuorum()
                ? own
                : ascending[(ascending.length - 1) / 2];
    }

    private long agree(long used) {
        Map<Long, QuotaReport> reports = peers.quotas();
        reports.put(context.id(), report());
        Collection<Long> voters = context.consensus().status().membership().voters();
        long target = target(voters, reports);
        if (target > 0 && used <= target / 2 && reports.keySet().containsAll(voters)) {
            return target;
        }
        long current =
                reports.values().stream().mapToLong(QuotaReport::agreedBytes).reduce(0, Math::max);
        return current > 0 || target == 0 ? Math.max(current, target) : doubledToFit(target, used);
    }

    /** Returns the largest quota that a majority allows, but at least etcd's default; or 0 if there is none. */
    private long target(Collection<Long> voters, Map<Long, QuotaReport> reports) {
        long[] ascending = voters.stream()
                .mapToLong(id -> reports.getOrDefault(id, QuotaReport.NONE).ownBytes())
                .sorted()
                .toArray();
        long allowed = ascending.length == 0 ? 0 : ascending[(ascending.length - 1) / 2];
        return allowed <= 0 ? 0 : Math.max(allowed, options.quotaWithEtcdBytes());
    }

    /** A full store must stay full, or each restart would double its quota. */
    private long doubledToFit(long quota, long used) {
        long needed = file.isExceededBy(used) && hasAlarm() ? (long) (used / MAX_OVERSHOOT) : used;
        long doubled = quota;
        while (doubled < needed) {
            doubled *= 2;
        }
        return doubled;
    }

    private boolean hasAlarm() {
        try (StoreView view = context.store().openView()) {
            return !Alarms.list(view.backend(), AlarmType.NOSPACE).isEmpty();
        }
    }
}
