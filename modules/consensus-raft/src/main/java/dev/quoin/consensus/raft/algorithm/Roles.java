package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import java.util.List;

/** Performs role transitions. */
final class Roles {
    private final RaftState raft;
    private final LeaderLog leaderLog;
    private final Reads reads;

    Roles(RaftState raft, LeaderLog leaderLog, Reads reads) {
        this.raft = raft;
        this.leaderLog = leaderLog;
        this.reads = reads;
    }

    void becomeFollower(long term, long lead) {
        reset(term);
        raft.lead = lead;
        raft.role = Role.FOLLOWER;
        raft.trace.info("%x became follower at term %d", raft.id, raft.term);
    }

    /** Increments the term and votes for this member. */
    void becomeCandidate() {
        refuseIf(raft.role == Role.LEADER, "a leader cannot become a candidate");
        reset(raft.term + 1);
        raft.vote = raft.id;
        raft.role = Role.CANDIDATE;
        raft.trace.info("%x became candidate at term %d", raft.id, raft.term);
    }

    /**
     * Starts a pre-vote. It changes neither term nor vote, so it cannot disrupt a working leader (Raft thesis, section
     * 9.6).
     */
    void becomePreCandidate() {
        refuseIf(raft.role == Role.LEADER, "a leader cannot become a pre-candidate");
        raft.tracker.votes().reset();
        raft.lead = RaftState.NONE;
        raft.role = Role.PRE_CANDIDATE;
        raft.trace.info("%x became pre-candidate at term %d", raft.id, raft.term);
    }

    void becomeLeader() {
        refuseIf(raft.role == Role.FOLLOWER, "a follower cannot become leader without an election");
        reset(raft.term);
        raft.lead = raft.id;
        raft.role = Role.LEADER;
        Progress own = raft.tracker.progress(raft.id);
        refuseIf(own == null, "the elected member is not in its own configuration");
        if (own != null) {
            own.becomeReplicate();
            own.setRecentActive(true);
        }
        // Any entry may be a membership change. Instead of scanning the log, wait until all of it is applied.
        raft.pendingConfIndex = raft.log.lastIndex();
        beginTerm();
        raft.trace.info("%x became leader at term %d", raft.id, raft.term);
    }

    /**
     * Appends an empty entry, because entries of earlier terms are committed only together with an entry of the current
     * term.
     */
    private void beginTerm() {
        Entry empty = new Entry(raft.term, raft.log.lastIndex() + 1, EntryType.NORMAL, Entry.NO_DATA);
        if (!leaderLog.append(List.of(empty))) {
            throw raft.trace.fatal("the new leader could not append its first entry");
        }
    }

    private void reset(long term) {
        if (raft.term != term) {
            raft.term = term;
            raft.vote = RaftState.NONE;
        }
        raft.lead = RaftState.NONE;
        raft.timers.reset();
        raft.leadTransferee = RaftState.NONE;
        raft.tracker.reset(raft.id, raft.log.lastIndex());
        raft.pendingConfIndex = 0;
        leaderLog.reset();
        reads.reset();
    }

    private void refuseIf(boolean wrong, String why) {
        if (wrong) {
            throw raft.trace.fatal("%s", why);
        }
    }
}
