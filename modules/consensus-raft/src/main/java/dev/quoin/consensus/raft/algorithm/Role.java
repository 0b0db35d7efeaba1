package dev.quoin.consensus.raft.algorithm;

/** The role of a member. */
public enum Role {
    /** Follows a leader, or waits for one. */
    FOLLOWER("StateFollower"),
    /** Campaigns in a term of its own. */
    CANDIDATE("StateCandidate"),
    /** Leads its term. */
    LEADER("StateLeader"),
    /** Runs a pre-vote, without incrementing the term. */
    PRE_CANDIDATE("StatePreCandidate");

    private final String label;

    Role(String label) {
        this.label = label;
    }

    /** Returns etcd's name for this role. */
    @Override
    public String toString() {
        return label;
    }
}
