package dev.quoin.consensus.raft.algorithm.message;

/**
 * A voter's response, which must not be sent until the vote is durable. A rejection carries the voter's commit index.
 * The candidate may not know that a membership change is committed, and may be unable to win until it learns that from
 * this index.
 *
 * @param from the voter
 * @param to the candidate
 * @param term the request's term if granted, or the voter's term if rejected
 * @param preVote whether this responds to a pre-vote
 * @param reject whether the vote is refused
 * @param commit the voter's commit index if rejected; otherwise 0
 * @param commitTerm the term of the entry at {@code commit}; 0 if the vote is granted or that term is unknown
 */
public record VoteResponse(long from, long to, long term, boolean preVote, boolean reject, long commit, long commitTerm)
        implements PeerMessage {
    /** Creates a response that grants the vote. */
    public static VoteResponse granted(long from, long to, long term, boolean preVote) {
        return new VoteResponse(from, to, term, preVote, false, 0, 0);
    }

    @Override
    public MessageType type() {
        return preVote ? MessageType.PRE_VOTE_RESPONSE : MessageType.VOTE_RESPONSE;
    }

    @Override
    public boolean isResponse() {
        return true;
    }
}
