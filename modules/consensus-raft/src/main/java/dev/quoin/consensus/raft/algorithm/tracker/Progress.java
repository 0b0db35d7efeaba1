package dev.quoin.consensus.raft.algorithm.tracker;

/** The leader's replication state for one member. It is meaningful only on the leader and is reset in each term. */
public final class Progress {
    /** Heartbeats also announce the leader's features, so a member gets at least every fifth one. */
    private static final int MAX_SKIPPED_HEARTBEATS = 4;

    private final Inflights inflights;
    private ProgressState state = ProgressState.PROBE;
    private long match;
    private long next;
    private long sentCommit;
    private final AwaitedIndexes awaited;
    private long pendingSnapshot;
    private boolean recentActive;
    private boolean paused;
    private boolean learner;
    private long matchAtLastHeartbeat;
    private int skippedHeartbeats = MAX_SKIPPED_HEARTBEATS;

    /** Creates progress in the probe state with a match index of 0. */
    public Progress(long next, Inflights inflights, boolean learner) {
        this.next = next;
        this.inflights = inflights;
        this.awaited = new AwaitedIndexes();
        this.learner = learner;
    }

    private Progress(Progress other, Inflights inflights) {
        this.inflights = inflights;
        state = other.state;
        match = other.match;
        next = other.next;
        sentCommit = other.sentCommit;
        awaited = other.awaited;
        pendingSnapshot = other.pendingSnapshot;
        recentActive = other.recentActive;
        paused = other.paused;
        learner = other.learner;
    }

    /** Returns a copy that is meant to replace this object. The two share the same in-flight window. */
    public Progress successor() {
        return new Progress(this, inflights);
    }

    /** Returns an independent copy for inspection. */
    public Progress copy() {
        return new Progress(this, inflights.copy());
    }

    /** Returns the replication state. */
    public ProgressState state() {
        return state;
    }

    /** Returns the index up to which the member's log is known to match the leader's. */
    public long match() {
        return match;
    }

    /** Returns the index of the next entry to send, which is always greater than {@link #match}. */
    public long next() {
        return next;
    }

    /** Returns the index of the snapshot in flight, or 0. */
    public long pendingSnapshot() {
        return pendingSnapshot;
    }

    /** Returns the window of in-flight appends. */
    public Inflights inflights() {
        return inflights;
    }

    /** Returns true if the member is a learner. */
    public boolean isLearner() {
        return learner;
    }

    /** Sets whether the member is a learner. */
    public void setLearner(boolean isLearner) {
        learner = isLearner;
    }

    /** Returns true if the member has responded since the last quorum check. */
    public boolean isRecentActive() {
        return recentActive;
    }

    /** Sets whether the member has responded since the last quorum check. */
    public void setRecentActive(boolean active) {
        recentActive = active;
    }

    /** Sets the leader's own match index to the end of its log. */
    public void matchOwnLog(long lastIndex) {
        match = lastIndex;
    }

    /**
     * Switches to probing, which sends one append at a time. If a snapshot was just sent successfully, probing starts
     * after the snapshot's index. Otherwise, it starts after the match index.
     */
    public void becomeProbe() {
        long afterSnapshot = state == ProgressState.SNAPSHOT ? pendingSnapshot + 1 : 0;
        reset(ProgressState.PROBE);
        next = Math.max(match + 1, afterSnapshot);
        regressSentCommit();
    }

    /** Switches to pipelined appends. */
    public void becomeReplicate() {
        reset(ProgressState.REPLICATE);
        next = match + 1;
    }

    /** Records that a snapshot is in flight, which pauses appends. */
    public void becomeSnapshot(long index) {
        reset(ProgressState.SNAPSHOT);
        pendingSnapshot = index;
        next = index + 1;
        sentCommit = index;
    }

    /**
     * Clears the pending snapshot after a failed transfer, so that probing does not assume that the member has the
     * snapshot.
     */
    public void snapshotFailed() {
        pendingSnapshot = 0;
    }

    /** Records a sent append. */
    public void sentEntries(int entries, long bytes) {
        if (state == ProgressState.REPLICATE) {
            if (entries > 0) {
                next += entries;
                inflights.add(next - 1, bytes);
            }
            // An append that fills the window acts as a probe: the next one waits for a response.
            paused = inflights.full();
        } else if (entries > 0) {
            paused = true;
        }
    }

    /**
     * Returns true if sending the given commit index could advance the follower's commit index. Assumes that the
     * follower receives all messages that were already sent.
     */
    public boolean canBumpCommit(long commit) {
        return commit > sentCommit && sentCommit < next - 1;
    }

    /** Returns true when all entries up to an index were sent. */
    public boolean wasSent(long lastIndex) {
        return next > lastIndex;
    }

    /** Returns true when this commit index or a later one was sent. */
    public boolean wasCommitSent(long commit) {
        return sentCommit >= commit;
    }

    /**
     * Records that a request on this member waits for an index to be committed. Indexes must not decrease between
     * calls.
     */
    public void awaits(long index) {
        awaited.add(index);
    }

    /**
     * Returns true if sending {@code commit} to this member would release a waiting request. The request's index must
     * be above the commit index that was last sent, and at most {@code commit}.
     */
    public boolean isAwaited(long commit) {
        return awaited.firstAfter(sentCommit) <= commit;
    }

    /** Records the commit index sent to the member. */
    public void sentCommit(long commit) {
        sentCommit = commit;
    }

    /** Records an acknowledgement up to an index. Returns true if the match index advanced. */
    public boolean maybeUpdate(long index) {
        if (index <= match) {
            return false;
        }
        match = index;
        next = Math.max(next, index + 1);
        paused = false;
        return true;
    }

    /**
     * Lowers the next index after a rejected append. Returns false for a stale rejection from a delayed or duplicated
     * message.
     *
     * @param hint the highest index at which the member's log can match
     */
    public boolean maybeDecreaseTo(long rejected, long hint) {
        if (state == ProgressState.REPLICATE) {
            if (rejected <= match) {
                return false;
            }
            next = match + 1;
            regressSentCommit();
            return true;
        }
        // In the probe and snapshot states, only one append is outstanding, so a rejection of any other append is
        // stale.
        if (next - 1 != rejected) {
            return false;
        }
        next = Math.max(Math.min(rejected, hint + 1), match + 1);
        regressSentCommit();
        paused = false;
        return true;
    }

    /**
     * Records that a periodic heartbeat is due. Returns true if it can be skipped, because the member has acknowledged
     * new entries since the last one was due.
     *
     * @param isUpToDate true if the heartbeat would only show that both members are alive
     */
    public boolean skipsHeartbeat(boolean isUpToDate) {
        boolean skips = isUpToDate && match > matchAtLastHeartbeat && skippedHeartbeats < MAX_SKIPPED_HEARTBEATS;
        matchAtLastHeartbeat = match;
        skippedHeartbeats = skips ? skippedHeartbeats + 1 : 0;
        return skips;
    }

    /** Pauses appends until the member responds. */
    public void pause() {
        paused = true;
    }

    /** Resumes appends after a response. */
    public void resume() {
        paused = false;
    }

    /** Returns true if no append may be sent now. */
    public boolean isPaused() {
        return state == ProgressState.SNAPSHOT || paused;
    }

    private void reset(ProgressState to) {
        paused = false;
        pendingSnapshot = 0;
        state = to;
        inflights.reset();
    }

    private void regressSentCommit() {
        sentCommit = Math.min(sentCommit, next - 1);
    }

    /** Returns etcd's format, such as {@code StateProbe match=0 next=11 learner paused inactive}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(64);
        text.append(state).append(" match=").append(match).append(" next=").append(next);
        text.append(learner ? " learner" : "").append(isPaused() ? " paused" : "");
        if (pendingSnapshot > 0) {
            text.append(" pendingSnap=").append(pendingSnapshot);
        }
        text.append(recentActive ? "" : " inactive");
        if (inflights.count() > 0) {
            text.append(" inflight=").append(inflights.count()).append(inflights.full() ? "[full]" : "");
        }
        return text.toString();
    }
}
