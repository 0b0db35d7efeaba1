package dev.quoin.ctl.command.migrate;

import dev.quoin.cli.text.HumanBytes;
import java.util.ArrayList;
import java.util.List;

/** Estimates the quota and the disk space that etcd needs after a rollback. etcd does not compress its data. */
final class EtcdSpace {
    static final String QUOTA_FLAG = "etcd-quota-backend-bytes";

    private static final long DEFAULT_QUOTA = 2L << 30;
    /** etcd preallocates two WAL segments. */
    private static final long WAL_BYTES = 128_000_000;

    private EtcdSpace() {}

    /** Returns the size of the data plus 25%. An export's pages add up to 7%, and the rest is for new writes. */
    private static long databaseBytes(MemberState member) {
        long inUse = member.status().getDbSizeInUse();
        return inUse + inUse / 4;
    }

    /** Returns the free space that the export of a Quoin member needs. */
    static long diskBytes(MemberState member) {
        return databaseBytes(member) + WAL_BYTES;
    }

    /**
     * Returns a line for each quota at which etcd would refuse writes.
     *
     * @param stated the value that the operator gives to etcd: 0 for its default, and negative for no limit
     */
    static List<String> quotaFaults(ClusterState survey, long stated) {
        List<String> found = new ArrayList<>();
        long quota = stated == 0 ? DEFAULT_QUOTA : stated;
        long needed = survey.members().stream()
                .filter(member -> member.runs(Program.QUOIN))
                .mapToLong(EtcdSpace::databaseBytes)
                .reduce(0, Math::max);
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
