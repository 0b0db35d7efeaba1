package dev.quoin.consensus.raft.algorithm.message;

/**
 * A message that may travel between members, and the only kind that a transport may deliver to a member. May be lost,
 * delayed, repeated or reordered.
 */
public sealed interface PeerMessage extends Message
        permits Propose,
                Append,
                AppendResponse,
                VoteRequest,
                VoteResponse,
                InstallSnapshot,
                Heartbeat,
                HeartbeatResponse,
                TransferLeader,
                TimeoutNow,
                ReadIndex,
                ReadIndexResponse {
    /** Returns true for a response. Responses from non-members are ignored. */
    default boolean isResponse() {
        return false;
    }
}
