package dev.quoin.consensus.raft.algorithm.message;

/**
 * Asks the leader for the index that must be applied before a read is linearizable. A follower forwards it to its
 * leader.
 *
 * @param from the reading member
 * @param to the leader
 * @param requestId an ID that the reading member never reuses, even after a restart
 * @param followedTerm the term in which the reading member followed the leader when it sent the request, or 0; it
 *     confirms the leader like a heartbeat response
 */
public record ReadIndex(long from, long to, long requestId, long followedTerm) implements PeerMessage {
    /** Creates a request that does not confirm the leader. */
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
