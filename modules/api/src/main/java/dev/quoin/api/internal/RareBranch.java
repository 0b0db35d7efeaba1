package dev.quoin.api.internal;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Coverage marks on branches that only unusual schedules reach. A long simulation fails unless it reaches all of them,
 * because it would otherwise say nothing about those branches. Do not put a mark on a request's usual path.
 */
public enum RareBranch {
    LOGIN_AWAITED,
    TOKENS_DROPPED_BY_SNAPSHOT,
    PERMISSION_RECHECKED,
    LOCK_KEY_TAKEN_OVER,
    LOCK_KEY_SHARED_AT_WIN,
    LOCK_KEY_LOST,
    LOCK_CLEANED_UP_BY_MEMBER,
    LEASE_REQUEST_AWAITS_TAKE_OVER,
    LEASE_CHECKPOINT_CLEARED,
    REQUEST_COMMITTED_IN_PARTS,
    MEMBER_CHANGE_VETOED,
    FILES_INSTALLED,
    /** A shared log spools a snapshot first, so an interrupted transfer never reaches the store. */
    RAFT_FILES_DISCARDED,
    RAFT_CHANGE_RETRIED,
    RAFT_REMOVED_MEMBER_WAITS,
    RAFT_CALL_RELAYED,
    RAFT_WRITE_PROPOSED_AGAIN;

    // A released copy of the Raft plugin links against these names. No simulation runs such a copy.
    public static final RareBranch RAFT_CHANGE_OVERTAKEN_BY_SNAPSHOT = RAFT_CHANGE_RETRIED;
    public static final RareBranch RAFT_COMMIT_INFERRED_AT_START = RAFT_CHANGE_RETRIED;
    public static final RareBranch RAFT_LEARNER_FORCED = RAFT_CHANGE_RETRIED;
    public static final RareBranch RAFT_SNAPSHOT_FAILED = RAFT_CHANGE_RETRIED;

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
