package dev.quoin.consensus.raft.algorithm.message;

/**
 * Replaces a follower's state with a snapshot. It is sent if the leader has already compacted entries that the follower
 * needs. The sender must report the result through {@code RaftNode.reportSnapshot}.
 *
 * @param from the leader
 * @param to the follower
 * @param term the leader's term
 * @param snapshot the snapshot to install
 */
public record InstallSnapshot(long from, long to, long term, Snapshot snapshot) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.SNAPSHOT;
    }
}
