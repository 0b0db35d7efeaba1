package dev.quoin.consensus.raft.algorithm.quorum;

/** The current result of a vote. */
public enum VoteResult {
    /** The result depends on outstanding votes. */
    PENDING("VotePending"),
    /** A majority cannot be reached any more. */
    LOST("VoteLost"),
    /** A majority has granted its vote. */
    WON("VoteWon");

    private final String label;

    VoteResult(String label) {
        this.label = label;
    }

    /** Returns etcd's name for this result. */
    @Override
    public String toString() {
        return label;
    }
}
