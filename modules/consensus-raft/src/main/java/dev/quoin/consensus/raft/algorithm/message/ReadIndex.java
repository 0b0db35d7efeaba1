package dev.quoin.consensus.raft.algorithm.message;

/**
 * Asks the leader for the index that must be applied before a read is linearizable. A follower forwards this request to
 * its leader.
 *
 * @param from the reading member
 * @param to the leader
 * @param requestId an ID that the reading member never reuses, even after a restart
 * @param followedTerm the term in which the reading member was following the leader when it sent the request, or 0. If
 *     this is the leader's current term, the request confirms the leadership just as a heartbeat response does
 */
public record ReadIndex(long from, long to, long requestId, long followedTerm) implements PeerMessage {
    /** Creates a request that does not count as a confirmation of the leader's leadership. */
    public ReadIndex(long from, long to, long requestId) {
        this(from, to, requestId, 0);
    }

    @Override
    public long term() {
        return 0;
    }

    @Override
    public MessageType type() {
        return MessageType.READ_INDEX;
    }
}
