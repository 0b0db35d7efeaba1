package dev.quoin.consensus.raft.algorithm.quorum;

/**
 * Two voter sets, each of which must reach a majority for a decision. Except during a joint change, the outgoing set is
 * empty and has no effect. Not thread-safe.
 *
 * @param incoming the current or future configuration
 * @param outgoing the old configuration, which is being replaced
 */
public record JointConfig(MajorityConfig incoming, MajorityConfig outgoing) {
    public static JointConfig of(IdSet incoming, IdSet outgoing) {
        return new JointConfig(new MajorityConfig(incoming), new MajorityConfig(outgoing));
    }

    /** Returns the highest index that both majorities have acknowledged. */
    public long committedIndex(AckedIndexer acks) {
        return Math.min(incoming.committedIndex(acks), outgoing.committedIndex(acks));
    }

    /** Returns the result of a vote that needs both majorities. */
    public VoteResult voteResult(Ballots ballots) {
        VoteResult one = incoming.voteResult(ballots);
        VoteResult other = outgoing.voteResult(ballots);
        if (one == other) {
            return one;
        }
        return one == VoteResult.LOST || other == VoteResult.LOST ? VoteResult.LOST : VoteResult.PENDING;
    }
}
