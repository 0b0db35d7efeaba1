package dev.quoin.consensus.raft.algorithm.message;

/**
 * A report from a member's own log or apply thread. Reports are never lost, and those of one thread are never
 * reordered.
 */
public sealed interface StorageResponse extends Message permits StorageAppended, StorageApplied {
    /** The sender ID reserved for the log thread. */
    long LOG_THREAD = -1;

    /** The sender ID reserved for the apply thread. */
    long APPLY_THREAD = -2;
}
