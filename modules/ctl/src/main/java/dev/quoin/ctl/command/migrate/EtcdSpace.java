package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.text.HumanBytes;
import dev.quoin.ctl.run.MemberPage;
import dev.quoin.ctl.run.Run;
import dev.quoin.protocol.rpc.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates the quota and the disk space that etcd needs after a rollback. etcd does not compress its data. */
final class EtcdSpace {
    static final String QUOTA_FLAG = "etcd-quota-backend-bytes";

    private static final long DEFAULT_QUOTA = 2L << 30;
    /** etcd preallocates two WAL segments. */
    private static final long WAL_BYTES = 128_000_000;

    /** The Quoin releases that report this version cap the size in use at that of their compressed files. */
    private static final String CAPPED_VERSION = "3.7.1";

    private static final Pattern IN_USE =
            Pattern.compile("(?m)^etcd_mvcc_db_total_size_in_use_in_bytes (\\d+(\\.\\d+)?([eE]\\+?\\d+)?)$");
    private static final int MAX_METRICS_BYTES = 4 << 20;

    private EtcdSpace() {}

    /**
     * Returns the size of the data plus 25%, or nothing if no member reveals it. An export's pages add up to 7%, and
     * the rest is for new writes.
     */
    private static OptionalLong databaseBytes(Run run, ClusterState survey) {
        return survey.members().stream()
                .filter(member -> member.runs(Program.QUOIN))
                .flatMapToLong(member -> dataBytes(run, member).stream())
                .map(bytes -> bytes + bytes / 4)
                .max();
    }

    private static OptionalLong dataBytes(Run run, MemberState member) {
        StatusResponse status = member.status();
        if (!status.getVersion().equals(CAPPED_VERSION) || status.getDbSizeInUse() < status.getDbSize()) {
            return OptionalLong.of(status.getDbSizeInUse());
        }
        Matcher metric = IN_USE.matcher(MemberPage.read(run, member.endpoint(), "/metrics", MAX_METRICS_BYTES));
        return metric.find() ? OptionalLong.of((long) Double.parseDouble(metric.group(1))) : OptionalLong.empty();
    }

    /** Returns the free space that the export of a Quoin member needs. Data of unknown size may fill the quota. */
    static long diskBytes(Run run, ClusterState survey, MemberState member) {
        long stated = run.flags().number(QUOTA_FLAG);
        return databaseBytes(run, survey)
                        .orElse(
                                stated > 0
                                        ? stated
                                        : Math.max(
                                                DEFAULT_QUOTA, member.status().getDbSizeQuota()))
                + WAL_BYTES;
    }

    /**
     * Returns a line for each quota at which etcd would refuse writes.
     *
     * @param stated the value that the operator gives to etcd: 0 for its default, and negative for no limit
     */
    static List<String> quotaFaults(Run run, ClusterState survey, long stated) {
        List<String> found = new ArrayList<>();
        long quota = stated == 0 ? DEFAULT_QUOTA : stated;
        OptionalLong size = databaseBytes(run, survey);
        if (size.isEmpty() && stated == 0 && survey.next(Program.ETCD) != null) {
            found.add("this Quoin release reports a compressed size, and /metrics cannot be read at its client URLs:"
                    + " set etcd's --quota-backend-bytes to at least 1.25 times the metric"
                    + " etcd_mvcc_db_total_size_in_use_in_bytes, and pass that value as --" + QUOTA_FLAG);
        }
        long needed = size.orElse(0);
        if (quota > 0 && needed > quota) {
            found.add("the data needs more than etcd's quota of " + HumanBytes.format(quota)
                    + ": set etcd's --quota-backend-bytes to at least " + needed
                    + " on every machine, and pass that value as --" + QUOTA_FLAG);
        }
        for (MemberState member : survey.members()) {
            // etcd reports its quota since 3.6. It raises no alarm until the first write.
            long actual = member.status().getDbSizeQuota();
            if (member.runs(Program.ETCD) && actual > 0 && member.status().getDbSize() >= actual) {
                found.add(member.name() + " exceeds its quota of " + HumanBytes.format(actual)
                        + ": restart it with a larger --quota-backend-bytes");
            }
        }
        return found;
    }
}
