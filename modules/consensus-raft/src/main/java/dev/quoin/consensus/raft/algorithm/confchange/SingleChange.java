package dev.quoin.consensus.raft.algorithm.confchange;

/**
 * A change to one member.
 *
 * @param type the kind of change
 * @param nodeId the member ID; a state machine sets it to 0 to make the change a no-op
 */
public record SingleChange(ChangeType type, long nodeId) {
    /** Returns etcd's short form, such as {@code v1}, with the ID in hexadecimal as in all other messages. */
    @Override
    public String toString() {
        return type.letter() + Long.toHexString(nodeId);
    }
}
