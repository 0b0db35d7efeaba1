package dev.quoin.core.cluster;

/**
 * The sizes from which members agree on the default quota.
 *
 * @param ownBytes the quota from the member's flag or volume; 0 if it has none
 * @param agreedBytes the default quota that the member uses; 0 if it has a flag or has not decided yet
 */
public record QuotaReport(long ownBytes, long agreedBytes) {
    /** The report of an etcd member or an earlier release. */
    public static final QuotaReport NONE = new QuotaReport(0, 0);
}
