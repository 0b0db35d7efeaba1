package dev.quoin.consensus.raft.algorithm.tracker;

import dev.quoin.consensus.raft.algorithm.quorum.Ballots;
import java.util.HashMap;
import java.util.Map;

/** The votes of one campaign. Only each voter's first response counts. */
public final class Votes implements Ballots {
    private final Map<Long, Ballot> cast = new HashMap<>();

    /** Records a vote unless the voter has already responded. */
    public void record(long voter, boolean granted) {
        cast.putIfAbsent(voter, granted ? Ballot.GRANTED : Ballot.REJECTED);
    }

    /** Clears the votes for a new campaign. */
    public void reset() {
        cast.clear();
    }

    @Override
    public Ballot of(long voter) {
        return cast.getOrDefault(voter, Ballot.MISSING);
    }
}
