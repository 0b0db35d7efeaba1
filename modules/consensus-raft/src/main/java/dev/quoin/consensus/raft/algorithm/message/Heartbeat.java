package dev.quoin.consensus.raft.algorithm.message;

/**
 * A heartbeat from the leader.
 *
 * @param from the leader
 * @param to the follower
 * @param term the leader's term
 * @param commit a committed index that the follower's log is known to contain
 * @param readContext the sequence number of the latest read that waits for this heartbeat round, or 0 if there is none;
 *     the follower echoes the number in its response
 */
public record Heartbeat(long from, long to, long term, long commit, long readContext) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.HEARTBEAT;
    }
}
