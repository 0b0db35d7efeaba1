package dev.quoin.node.check;

import java.util.function.Function;

/** All health checks. A constant's name is the check's ID, which programs rely on. */
public enum NamedCheck {
    QUORUM(Reads.MEMORY, QuorumCheck::new, "The member has not been without a leader for long."),
    MEMBER_DOWN(Reads.MEMORY, MemberDownCheck::new, "No member has been unreachable for long."),
    LAG(Reads.MEMORY, LagCheck::new, "No member is known to be far behind."),
    MEMBER_STATE(Reads.MEMORY, MemberStateCheck::new, "The member has not been stalled or slow for long."),
    CLOCK_SKEW(Reads.MEMORY, ClockSkewCheck::new, "No clock is known to differ from the others."),
    CRASH(Reads.MEMORY, CrashCheck::new, "No recent crash is on record."),
    ALARM(Reads.DISK, AlarmCheck::new, "No alarm is active."),
    DISK_SPACE(Reads.DISK, DiskSpaceCheck::new, "No volume is nearly full."),
    STORE_QUOTA(Reads.DISK, StoreQuotaCheck::new, "The store is not near its quota."),
    COMPACTION(Reads.DISK, CompactionCheck::new, "The store is small, is being compacted, or has little history."),
    BACKUP(Reads.MEMORY, BackupCheck::new, "No backup task of the member is failing or overdue."),
    CERTIFICATE(Reads.MEMORY, CertificateCheck::new, "No certificate in use expires soon."),
    TLS_HANDSHAKE(Reads.MEMORY, HandshakeCheck::new, "No host keeps failing its TLS handshakes."),
    BLOCKED_WATCHER(Reads.MEMORY, BlockedWatcherCheck::new, "No watcher has stopped reading."),
    LOCK_QUEUE(Reads.DISK, LockQueueCheck::new, "No long queue for a lock is stuck."),
    FILE_DESCRIPTORS(Reads.DISK, DescriptorCheck::new, "The member is not short of file descriptors."),
    CONNECTION_LIMIT(Reads.MEMORY, ConnectionLimitCheck::new, "The member does not keep refusing connections."),
    HEAP(Reads.MEMORY, HeapCheck::new, "The heap has not exceeded its budget for long.");

    /** The source of a check's facts. A check that reads only memory keeps running while the disk hangs. */
    enum Reads {
        MEMORY,
        DISK
    }

    final Reads reads;

    @SuppressWarnings("ImmutableEnumChecker") // A constructor reference has no state.
    final Function<MemberFacts, Check> create;

    /** The summary of a result that is OK. */
    final String passed;

    NamedCheck(Reads reads, Function<MemberFacts, Check> create, String passed) {
        this.reads = reads;
        this.create = create;
        this.passed = passed;
    }
}
