package dev.quoin.consensus.raft.algorithm;

/** The kind of campaign that a member starts. */
enum Campaign {
    /** A pre-vote round after an election timeout, which checks whether the member could win. */
    PRE_ELECTION,
    /** A regular election, after an election timeout or a successful pre-vote. */
    ELECTION,
    /** An election requested by the leader. It skips the pre-vote, and voters ignore the leader's lease. */
    TRANSFER
}
