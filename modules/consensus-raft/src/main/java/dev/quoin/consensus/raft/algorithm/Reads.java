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

/** Serves read index requests on the leader (Raft thesis, section 6.4). */
final class Reads {
    private final RaftState raft;
    private final Replication replication;
    private final ReadQueue queue = new ReadQueue();
    private List<ReadIndex> early = new ArrayList<>();

    Reads(RaftState raft, Replication replication) {
        this.raft = raft;
        this.replication = replication;
    }

    /** Drops all pending reads after a change of term or role. Their callers must retry. */
    void reset() {
        queue.reset();
        early.clear();
    }

    /** Returns the read context for the next heartbeats. */
    long context() {
        return queue.context();
    }

    void onReadIndex(ReadIndex request) {
        if (raft.committedInCurrentTerm()) {
            serve(request);
        } else if (early.size() < ReadQueue.MAX_WAITING) {
            // A new leader's commit index may be stale until it commits an entry of its own term.
            early.add(request);
        }
    }

    /** Serves the reads that waited for the leader's first commit in its term. */
    void onCommit() {
        if (early.isEmpty()) {
            return;
        }
        List<ReadIndex> released = early;
        early = new ArrayList<>();
        released.forEach(this::serve);
    }

    void onHeartbeatResponse(HeartbeatResponse echo) {
        if (raft.config.readOnlyOption() == ReadOnlyOption.SAFE && echo.readContext() != 0) {
            queue.ack(echo.from(), echo.readContext());
            queue.release(raft.tracker.voters(), read -> answer(read.request(), read.index()));
        }
    }

    private void serve(ReadIndex request) {
        long commit = raft.log.committed();
        if (raft.tracker.isSingleton()
                || raft.config.readOnlyOption() == ReadOnlyOption.LEASE_BASED
                || isConfirmedBy(request)) {
            answer(request, commit);
        } else if (queue.add(request, commit)) {
            queue.ack(raft.id, queue.context());
            replication.broadcastHeartbeat(queue.context());
        }
    }

    /**
     * Returns true if the requester and this leader form a quorum. The requester was in this term when it sent the
     * request and the leader still is, so no quorum can have elected another leader before the read began.
     */
    private boolean isConfirmedBy(ReadIndex request) {
        return request.followedTerm() == raft.term
                && raft.tracker
                                .voters()
                                .voteResult(voter ->
                                        voter == raft.id || voter == request.from() ? Ballot.GRANTED : Ballot.REJECTED)
                        == VoteResult.WON;
    }

    private void answer(ReadIndex request, long index) {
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
