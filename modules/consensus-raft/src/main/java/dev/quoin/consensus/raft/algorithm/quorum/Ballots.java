package dev.quoin.consensus.raft.algorithm.quorum;

/** Looks up each voter's ballot. */
@FunctionalInterface
public interface Ballots {
    /** Returns a voter's current ballot. */
    Ballot of(long voter);

    /** The response of one voter. */
    enum Ballot {
        /** The vote was granted. */
        GRANTED,
        /** The vote was rejected. */
        REJECTED,
        /** The voter has not responded. */
        MISSING
    }
}
