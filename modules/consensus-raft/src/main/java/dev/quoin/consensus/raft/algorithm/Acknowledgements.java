package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Conflicts;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressState;

/** Handles follower responses and transport reports on the leader, and updates each follower's progress. */
final class Acknowledgements {
    private final RaftState raft;
    private final Replication replication;
    private final Reads reads;
    private final Commits commits;
    private final Transfers transfers;
    private final Conflicts conflicts;

    Acknowledgements(RaftState raft, Replication replication, Reads reads, Commits commits, Transfers transfers) {
        this.raft = raft;
        this.replication = replication;
        this.reads = reads;
        this.commits = commits;
        this.transfers = transfers;
        this.conflicts = new Conflicts(raft.log, raft.trace);
    }

    void onAppendResponse(AppendResponse answer, Progress follower) {
        follower.setRecentActive(true);
        if (answer.reject()) {
            onRejected(answer, follower);
        } else {
            onAccepted(answer, follower);
        }
    }

    /**
     * Handles a log mismatch at the append's previous index: moves the next index back past all entries that cannot
     * match.
     */
    private void onRejected(AppendResponse answer, Progress follower) {
        raft.trace.debug(
                "%x: append rejected with hint index %d, hint term %d by %x; previous index was %d",
                raft.id, answer.hintIndex(), answer.hintTerm(), answer.from(), answer.index());
        long hint = answer.hintIndex();
        if (answer.hintTerm() > 0) {
            // The follower's entries up to the hint have at most the hint's term, so leader entries of a higher term
            // cannot match.
            hint = conflicts.lastPossibleMatch(hint, answer.hintTerm());
        }
        if (follower.maybeDecreaseTo(answer.index(), hint)) {
            raft.trace.debug("%x moved the next index of %x back: %s", raft.id, answer.from(), follower);
            if (follower.state() == ProgressState.REPLICATE) {
                follower.becomeProbe();
            }
            replication.sendAppend(answer.from(), follower);
        }
    }

    private void onAccepted(AppendResponse answer, Progress follower) {
        boolean news = follower.maybeUpdate(answer.index());
        // A response that does not advance the match index still ends probing: it shows that the follower is reachable
        // and its log matches.
        if (!news && !(follower.state() == ProgressState.PROBE && follower.match() == answer.index())) {
            return;
        }
        moveOn(answer, follower);
        boolean self = answer.from() == raft.id;
        if (commits.advance()) {
            replication.broadcastCommit();
        } else if (!self && follower.canBumpCommit(raft.log.committed())) {
            replication.bumpCommit(answer.from(), follower);
        }
        if (!self) {
            replication.sendMissing(answer.from(), follower);
        }
        transfers.onProgress(answer.from(), follower);
    }

    private void moveOn(AppendResponse answer, Progress follower) {
        switch (follower.state()) {
            case PROBE -> follower.becomeReplicate();
            case REPLICATE -> follower.inflights().freeUpTo(answer.index());
            case SNAPSHOT -> {
                // The follower may have installed a different snapshot. Replication can resume if the leader's log
                // contains the next entry that it needs.
                if (follower.match() + 1 >= raft.log.firstIndex()) {
                    raft.trace.debug(
                            "%x resumes appends to %x, which no longer needs a snapshot: %s",
                            raft.id, answer.from(), follower);
                    follower.becomeProbe();
                    follower.becomeReplicate();
                }
            }
        }
    }

    void onHeartbeatResponse(HeartbeatResponse answer, Progress follower) {
        follower.setRecentActive(true);
        follower.resume();
        if (follower.match() < raft.log.lastIndex() || follower.state() == ProgressState.PROBE) {
            replication.sendAppend(answer.from(), follower);
        }
        reads.onHeartbeatResponse(answer);
    }

    /** Handles a report that a follower is unreachable. An append was probably lost, so pipelining stops. */
    void onUnreachable(long from, Progress follower) {
        if (follower.state() == ProgressState.REPLICATE) {
            follower.becomeProbe();
        }
        raft.trace.debug("%x was notified that %x is unreachable: %s", raft.id, from, follower);
    }

    /**
     * Handles the result of a snapshot transfer. Replication stays paused until the follower responds: to the snapshot
     * after a success, or to the next heartbeat after a failure.
     */
    void onSnapshotReport(long from, Progress follower, boolean delivered) {
        if (follower.state() != ProgressState.SNAPSHOT) {
            return;
        }
        if (!delivered) {
            follower.snapshotFailed();
        }
        follower.becomeProbe();
        raft.trace.debug(
                "%x: snapshot transfer %s, probing %x next: %s",
                raft.id, delivered ? "succeeded" : "failed", from, follower);
        follower.pause();
    }
}
