package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;

/** Triggers elections, heartbeats and quorum checks on clock ticks. */
final class Ticker {
    private final RaftState raft;
    private final RaftParts parts;

    Ticker(RaftState raft, RaftParts parts) {
        this.raft = raft;
        this.parts = parts;
    }

    void tick() {
        if (raft.isLeader()) {
            tickLeader();
        } else {
            tickOther();
        }
    }

    private void tickOther() {
        raft.timers.tickElection();
        if (raft.promotable() && raft.timers.electionDue(raft.stalled)) {
            raft.timers.restartElection();
            parts.elections.timeout();
        }
    }

    private void tickLeader() {
        raft.timers.tickHeartbeat();
        if (raft.timers.takeElectionTimeout()) {
            checkQuorum();
            // A pending leadership transfer has timed out, so this member remains the leader.
            parts.transfers.abort();
            parts.autoLeave.ifDue();
        }
        if (raft.isLeader() && raft.timers.takeHeartbeat()) {
            parts.replication.broadcastHeartbeat(parts.reads.context());
        }
    }

    /**
     * Steps down if no quorum has been active. Such a leader cannot commit and may already have been replaced (Raft
     * thesis, section 6.2).
     */
    private void checkQuorum() {
        if (!raft.config.checkQuorum()) {
            return;
        }
        if (!raft.tracker.quorumActive()) {
            raft.trace.warn("%x steps down: no quorum responded within an election timeout", raft.id);
            parts.roles.becomeFollower(raft.term, RaftState.NONE);
        }
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                progress.at(i).setRecentActive(false);
            }
        }
    }
}
