package dev.quoin.consensus.raft.algorithm.tracker;

/** The mode in which the leader replicates to a follower. */
public enum ProgressState {
    /**
     * The leader does not know how much of the follower's log matches the leader's log. The leader sends one append at
     * a time until the follower accepts one.
     */
    PROBE("StateProbe"),
    /** The logs match. The leader pipelines appends without waiting for responses. */
    REPLICATE("StateReplicate"),
    /** The follower needs entries that the leader has compacted. A snapshot is in flight, and appends are paused. */
    SNAPSHOT("StateSnapshot");

    private final String label;

    ProgressState(String label) {
        this.label = label;
    }

    /** Returns etcd's name for this state. */
    @Override
    public String toString() {
        return label;
    }
}
