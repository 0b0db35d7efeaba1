package dev.quoin.consensus.raft.coverage;

import java.util.concurrent.atomic.AtomicLongArray;

/** Branches of this engine that only unusual schedules reach. A long simulation fails unless it reaches all of them. */
public enum RaftBranch {
    RAFT_COMMIT_INFERRED_AT_START,
    RAFT_SNAPSHOT_FAILED,
    RAFT_LOG_BEHIND_STORE_AT_START,
    RAFT_EARLY_ELECTION,
    RAFT_CHANGE_OVERTAKEN_BY_SNAPSHOT,
    RAFT_LEARNER_FORCED;

    private static final AtomicLongArray COUNTS = new AtomicLongArray(values().length);

    /** Records that the branch was taken. Thread-safe. */
    public void reached() {
        COUNTS.incrementAndGet(ordinal());
    }

    /** Returns how often this process has taken the branch. */
    public long count() {
        return COUNTS.get(ordinal());
    }
}
