package dev.quoin.consensus.raft.algorithm.message;

/**
 * A heartbeat from the leader.
 *
 * @param from the leader
 * @param to the follower
 * @param term the leader's term
 * @param commit a committed index that the follower's log is known to contain
 * @param readContext the number of the latest read that waits for this round, or 0; the follower echoes it
 */
public record Heartbeat(long from, long to, long term, long commit, long readContext) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.HEARTBEAT;
    }
}
