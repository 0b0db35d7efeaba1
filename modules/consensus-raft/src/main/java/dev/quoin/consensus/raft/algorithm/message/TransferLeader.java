package dev.quoin.consensus.raft.algorithm.message;

/**
 * Asks the leader to transfer leadership. A follower forwards this request to its leader.
 *
 * @param from the transfer target. As in etcd, this field does not identify the requester
 * @param to the leader
 * @param term the term of the forwarding member, or 0
 */
public record TransferLeader(long from, long to, long term) implements PeerMessage {
    @Override
    public MessageType type() {
        return MessageType.TRANSFER_LEADER;
    }
}
