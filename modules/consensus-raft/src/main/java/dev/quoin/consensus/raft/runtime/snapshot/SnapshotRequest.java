package dev.quoin.consensus.raft.runtime.snapshot;

import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;

/**
 * Encodes the request for a snapshot outside of Raft, and its response. Both have term 0, which these message types
 * never have in Raft. The request is a rejection of index 0, which earlier releases ignore as stale.
 */
public final class SnapshotRequest {
    private SnapshotRequest() {}

    static PeerMessage request(long from, long to, long minIndex) {
        return new AppendResponse(from, to, 0, 0, true, minIndex, 0);
    }

    /** Returns the minimum index that a request accepts, or 0 if the message is not a request. */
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
