package dev.quoin.consensus.raft.algorithm.message;

/**
 * The leader's response to {@link ReadIndex}.
 *
 * @param from the leader
 * @param to the reading member
 * @param term the leader's term
 * @param index the index that must be applied before the read
 * @param requestId the ID of the request
 */
public record ReadIndexResponse(long from, long to, long term, long index, long requestId) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.READ_INDEX_RESPONSE;
    }

    @Override
    public boolean isResponse() {
        return true;
    }
}
