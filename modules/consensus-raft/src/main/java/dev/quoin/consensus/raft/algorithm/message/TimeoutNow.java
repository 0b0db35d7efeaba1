package dev.quoin.consensus.raft.algorithm.message;

/**
 * Tells the target of a leadership transfer to campaign immediately.
 *
 * @param from the leader
 * @param to the transfer target
 * @param term the leader's term
 */
public record TimeoutNow(long from, long to, long term) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.TIMEOUT_NOW;
    }
}
