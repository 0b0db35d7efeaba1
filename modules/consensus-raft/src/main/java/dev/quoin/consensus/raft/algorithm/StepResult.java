package dev.quoin.consensus.raft.algorithm;

/** The result of passing a message or proposal to a member. */
public enum StepResult {
    /** The input was accepted. This does not imply that the operation will succeed. */
    OK,
    /**
     * A proposal was dropped. Either there is no leader, or the leader refused the proposal. A leader refuses proposals
     * if it is transferring leadership, is being removed, or has reached its uncommitted size limit.
     */
    PROPOSAL_DROPPED,
    /** A response was ignored because its sender is not in the configuration. */
    PEER_NOT_FOUND
}
