package dev.quoin.consensus.raft.algorithm.message;

/**
 * The kinds of messages, with etcd's codes and names. Some of etcd's local message types are omitted, because Quoin
 * uses method calls instead.
 */
public enum MessageType {
    /** {@link Propose}. */
    PROPOSE(2, "MsgProp"),
    /** {@link Append}. */
    APPEND(3, "MsgApp"),
    /** {@link AppendResponse}. */
    APPEND_RESPONSE(4, "MsgAppResp"),
    /** {@link VoteRequest}. */
    VOTE(5, "MsgVote"),
    /** {@link VoteResponse}. */
    VOTE_RESPONSE(6, "MsgVoteResp"),
    /** {@link InstallSnapshot}. */
    SNAPSHOT(7, "MsgSnap"),
    /** {@link Heartbeat}. */
    HEARTBEAT(8, "MsgHeartbeat"),
    /** {@link HeartbeatResponse}. */
    HEARTBEAT_RESPONSE(9, "MsgHeartbeatResp"),
    /** {@link TransferLeader}. */
    TRANSFER_LEADER(13, "MsgTransferLeader"),
    /** {@link TimeoutNow}. */
    TIMEOUT_NOW(14, "MsgTimeoutNow"),
    /** {@link ReadIndex}. */
    READ_INDEX(15, "MsgReadIndex"),
    /** {@link ReadIndexResponse}. */
    READ_INDEX_RESPONSE(16, "MsgReadIndexResp"),
    /** A {@link VoteRequest} for a pre-vote. */
    PRE_VOTE(17, "MsgPreVote"),
    /** A {@link VoteResponse} for a pre-vote. */
    PRE_VOTE_RESPONSE(18, "MsgPreVoteResp"),
    /** {@link StorageAppend}. */
    STORAGE_APPEND(19, "MsgStorageAppend"),
    /** {@link StorageAppended}. */
    STORAGE_APPENDED(20, "MsgStorageAppendResp"),
    /** {@link StorageApply}. */
    STORAGE_APPLY(21, "MsgStorageApply"),
    /** {@link StorageApplied}. */
    STORAGE_APPLIED(22, "MsgStorageApplyResp");

    private final int code;
    private final String label;

    MessageType(int code, String label) {
        this.code = code;
        this.label = label;
    }

    /** Returns the stable code used in the encoded form. */
    public int code() {
        return code;
    }

    /** Returns etcd's name for this message type. */
    @Override
    public String toString() {
        return label;
    }
}
