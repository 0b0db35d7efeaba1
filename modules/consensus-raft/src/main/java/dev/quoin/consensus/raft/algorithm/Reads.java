package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.ReadIndex;
import dev.quoin.consensus.raft.algorithm.message.ReadIndexResponse;
import dev.quoin.consensus.raft.algorithm.quorum.Ballots.Ballot;
import dev.quoin.consensus.raft.algorithm.quorum.VoteResult;
import dev.quoin.consensus.raft.algorithm.read.ReadOnlyOption;
import dev.quoin.consensus.raft.algorithm.read.ReadQueue;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import java.util.ArrayList;
import java.util.List;

/**
 * Serves read index requests on the leader (Raft thesis, section 6.4).
 *
 * <p>Invariant: a read index is at least as high as the index of every write that was acknowledged before the read
 * began. To ensure this, the leader must have committed an entry of its own term, and must confirm that a quorum was
 * still in that term after the read began.
 */
final class Reads {
    private final RaftState raft;
    private final LeaderReplication replication;
    private final ReadQueue queue = new ReadQueue();
    private List<ReadIndex> beforeFirstCommit = new ArrayList<>();

    Reads(RaftState raft, LeaderReplication replication) {
        this.raft = raft;
        this.replication = replication;
    }

    /** Drops all pending reads after a change of term or role. Their callers must retry. */
    void reset() {
        queue.reset();
        beforeFirstCommit.clear();
    }

    /** Returns the read context for the next heartbeats. */
    long context() {
        return queue.context();
    }

    void onReadIndex(ReadIndex request) {
        if (raft.committedInCurrentTerm()) {
            serve(request);
        } else if (beforeFirstCommit.size() < ReadQueue.MAX_WAITING) {
            // A new leader's commit index may be stale until it commits an entry of its own term.
            beforeFirstCommit.add(request);
        }
    }

    /** Serves the reads that waited for the leader's first commit in its term. */
    void onCommit() {
        if (beforeFirstCommit.isEmpty()) {
            return;
        }
        List<ReadIndex> released = beforeFirstCommit;
        beforeFirstCommit = new ArrayList<>();
        released.forEach(this::serve);
    }

    void onHeartbeatResponse(HeartbeatResponse response) {
        if (raft.config.readOnlyOption() == ReadOnlyOption.SAFE && response.readContext() != 0) {
            queue.ack(response.from(), response.readContext());
            queue.release(raft.tracker.voters(), read -> respond(read.request(), read.index()));
        }
    }

    private void serve(ReadIndex request) {
        long commit = raft.log.committed();
        if (raft.tracker.isSingleton()
                || raft.config.readOnlyOption() == ReadOnlyOption.LEASE_BASED
                || isConfirmedBy(request)) {
            respond(request, commit);
        } else if (queue.add(request, commit)) {
            queue.ack(raft.id, queue.context());
            replication.broadcastHeartbeat(queue.context());
        }
    }

    /**
     * Returns true if the request itself confirms this member's leadership. The requester must have followed this
     * leader in the current term when it sent the request, and the two members must form a quorum. In that case, no
     * quorum can have elected another leader before the read began.
     */
    private boolean isConfirmedBy(ReadIndex request) {
        return request.followedTerm() == raft.term
                && raft.tracker
                                .voters()
                                .voteResult(voter ->
                                        voter == raft.id || voter == request.from() ? Ballot.GRANTED : Ballot.REJECTED)
                        == VoteResult.WON;
    }

    private void respond(ReadIndex request, long index) {
        if (request.from() == RaftState.NONE || request.from() == raft.id) {
            raft.readStates.add(new ReadState(index, request.requestId()));
        } else {
            raft.outbox.send(new ReadIndexResponse(raft.id, request.from(), raft.term, index, request.requestId()));
            Progress reader = raft.tracker.progress(request.from());
            if (reader != null) {
                replication.await(reader, index);
            }
        }
    }
}
