package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.RaftLog;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import dev.quoin.consensus.raft.algorithm.trace.Trace;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressTracker;
import java.util.ArrayList;
import java.util.List;

/** The state shared by the components of one member. Only the thread that owns the {@link RaftNode} may access it. */
final class RaftState {
    /** The member ID that means no member. */
    static final long NONE = 0;

    final long id;
    final RaftConfig config;
    final Trace trace;
    final RaftLog log;
    final ProgressTracker tracker;
    final Timers timers;
    final Outbox outbox;

    long term;
    long vote;
    long lead = NONE;
    Role role = Role.FOLLOWER;

    /** The target of the current leadership transfer, or {@link #NONE}. */
    long leadTransferee = NONE;

    /**
     * The highest index that may hold an unapplied membership change. The leader accepts no other change until this
     * index is applied, so that only one is pending at a time.
     */
    long pendingConfIndex;

    /** True while the log or the state machine makes no progress. A stalled member lets the others campaign first. */
    boolean stalled;

    /** The end of the oldest log that this member may help to elect. Both are 0 unless it may have lost entries. */
    long electableIndex;

    long electableTerm;

    List<ReadState> readStates = new ArrayList<>();

    RaftState(RaftConfig config) {
        this.config = config;
        id = config.id();
        trace = new Trace(config.tracer());
        log = new RaftLog(config.storage(), trace, config.maxCommittedSizePerReady());
        tracker = new ProgressTracker(config.maxInflightMessages(), config.maxInflightBytes());
        timers = new Timers(config);
        outbox = new Outbox(id, config.unsafeEarlyVoteRequests());
    }

    /**
     * Restores the state at startup. The commit index is not fsynced when it advances, so the stored commit index may
     * be lower than the compaction index or the applied index. Compacted and applied entries are known to be committed,
     * so the restored commit index is raised to cover them.
     */
    void restore(HardState state, long applied) {
        if (state.commit() > log.lastIndex()) {
            throw trace.fatal(
                    "%x has a stored commit index of %d, but its log covers only %d to %d",
                    id, state.commit(), log.committed(), log.lastIndex());
        }
        log.commitTo(Math.max(state.commit(), applied));
        if (applied > 0) {
            log.applying().appliedTo(applied, 0);
        }
        term = state.term();
        vote = state.vote();
    }

    boolean isLeader() {
        return role == Role.LEADER;
    }

    HardState hardState() {
        return new HardState(term, vote, log.committed());
    }

    SoftState softState() {
        return new SoftState(lead, role);
    }

    /** Returns true if a log with this end satisfies {@link RaftNode#limitElections}. */
    boolean isElectable(long lastIndex, long lastTerm) {
        return lastTerm > electableTerm || (lastTerm == electableTerm && lastIndex >= electableIndex);
    }

    boolean isOwnLogElectable() {
        return electableIndex == 0 || isElectable(log.lastIndex(), log.lastTerm());
    }

    /** Returns true if this member may campaign: it is a voter with an electable log and no pending snapshot. */
    boolean promotable() {
        Progress own = tracker.progress(id);
        return own != null && !own.isLearner() && !log.hasPendingSnapshot() && isOwnLogElectable();
    }

    /**
     * Returns true if the leader has committed an entry of its own term. Only then is its commit index known to be
     * current.
     */
    boolean committedInCurrentTerm() {
        return log.term(log.committed()) == term;
    }
}
