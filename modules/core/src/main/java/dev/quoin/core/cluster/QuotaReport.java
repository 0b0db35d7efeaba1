package dev.quoin.core.cluster;

/**
 * The sizes from which members agree on the default quota and limit deletions.
 *
 * @param ownBytes the quota from the member's flag or volume; 0 if it has none
 * @param agreedBytes the default quota that the member uses; 0 if it has a flag or has not decided yet
 * @param deletionBytes the disk space that a deletion may use on the member; 0 if it is unknown
 */
public record QuotaReport(long ownBytes, long agreedBytes, long deletionBytes) {
    /** The report of an etcd member or an earlier release. */
    public static final QuotaReport NONE = new QuotaReport(0, 0, 0);
}
