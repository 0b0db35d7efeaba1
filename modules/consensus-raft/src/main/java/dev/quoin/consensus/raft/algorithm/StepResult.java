package dev.quoin.consensus.raft.algorithm;

/** The result of passing a message or proposal to a member. */
public enum StepResult {
    /** The input was accepted. This does not imply that the operation will succeed. */
    OK("ok"),
    /**
     * A proposal was dropped: there is no leader, or the leader is transferring leadership, is being removed, or has
     * reached its uncommitted size limit.
     */
    PROPOSAL_DROPPED("raft proposal dropped"),
    /** A response was ignored because its sender is not in the configuration. */
    PEER_NOT_FOUND("raft: cannot step as peer not found");

    private final String label;

    StepResult(String label) {
        this.label = label;
    }

    /** Returns etcd's text for this result. */
    @Override
    public String toString() {
        return label;
    }
}
