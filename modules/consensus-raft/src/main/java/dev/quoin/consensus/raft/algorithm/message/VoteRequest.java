package dev.quoin.consensus.raft.algorithm.message;

/**
 * Requests a vote or pre-vote. A vote request is sent only after the candidate's term, vote and log are durable.
 *
 * @param from the candidate
 * @param to a voter
 * @param term the term of the election; for a pre-vote, a term that has not started yet
 * @param preVote whether this is a pre-vote
 * @param lastIndex the candidate's last log index
 * @param lastTerm the term of that entry
 * @param transfer whether the leader requested this election, in which case voters ignore its lease
 */
public record VoteRequest(
        long from, long to, long term, boolean preVote, long lastIndex, long lastTerm, boolean transfer)
        implements PeerMessage {
    @Override
    public MessageType type() {
        return preVote ? MessageType.PRE_VOTE : MessageType.VOTE;
    }
}
