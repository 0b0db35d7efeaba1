package dev.quoin.consensus.raft.algorithm.message;

/**
 * A follower's response to a heartbeat.
 *
 * @param from the follower
 * @param to the leader
 * @param term the follower's term
 * @param readContext the heartbeat's read context
 */
public record HeartbeatResponse(long from, long to, long term, long readContext) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.HEARTBEAT_RESPONSE;
    }

    @Override
    public boolean isResponse() {
        return true;
    }
}
