package dev.quoin.consensus.raft.runtime.snapshot;

import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;

/**
 * Encodes snapshot requests and their responses, which members exchange outside the Raft protocol. Both messages reuse
 * Raft message types. They carry term 0 to distinguish them from real Raft messages of those types, which never have
 * term 0. The request is an {@code AppendResponse} that rejects index 0, so earlier Quoin releases ignore it as stale.
 */
public final class SnapshotRequest {
    private SnapshotRequest() {}

    static PeerMessage request(long from, long to, long minIndex) {
        return new AppendResponse(from, to, 0, 0, true, minIndex, 0);
    }

    /** Returns the lowest snapshot index that the requester accepts, or 0 if the message is not a snapshot request. */
    public static long minIndex(PeerMessage message) {
        return message.term() == 0 && message instanceof AppendResponse request ? request.hintIndex() : 0;
    }

    static InstallSnapshot response(PeerMessage request, Snapshot snapshot) {
        return new InstallSnapshot(request.to(), request.from(), 0, snapshot);
    }

    /** Returns true for a snapshot that was requested. Its sender need not be the leader. */
    public static boolean isResponse(InstallSnapshot message) {
        return message.term() == 0;
    }
}
