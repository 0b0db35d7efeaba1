package dev.quoin.consensus.raft.algorithm.tracker;

/** The mode in which the leader replicates to a follower. */
public enum ProgressState {
    /** The match point is unknown. The leader sends one append at a time until one is accepted. */
    PROBE("StateProbe"),
    /** The logs match. The leader pipelines appends without waiting for responses. */
    REPLICATE("StateReplicate"),
    /** The follower needs compacted entries. A snapshot is in flight, and appends are paused. */
    SNAPSHOT("StateSnapshot");

    private final String label;

    ProgressState(String label) {
        this.label = label;
    }

    /** Returns etcd's name for it. */
    @Override
    public String toString() {
        return label;
    }
}
