package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Conflicts;
import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.EntryType;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.HeartbeatResponse;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressState;
import java.util.Arrays;
import java.util.List;

/**
 * Replicates the log on the leader: appends proposals, sends appends, heartbeats and snapshots, handles the responses,
 * and advances the commit index (Raft thesis, sections 3.5, 3.6.2 and 10.2).
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A leader only appends to its log. It never overwrites an entry.
 *   <li>A member's match index, including the leader's own, covers only entries that are durable on that member.
 *   <li>The commit index advances only to an entry of the current term that a quorum has stored.
 * </ul>
 *
 * <p>This class owns the {@link Reads}, because read requests are confirmed by heartbeats and may have to wait for a
 * commit.
 */
final class LeaderReplication {
    /** A skipped heartbeat doubles the silence, which must stay within a fifth of the election timeout. */
    private static final int MIN_HEARTBEATS_TO_SKIP = 10;

    private final RaftState raft;
    private final Reads reads;
    private final Conflicts conflicts;
    private long uncommittedBytes;
    private boolean updatePending;
    private boolean commitDeferred;
    private boolean commitFlushRequested;

    LeaderReplication(RaftState raft) {
        this.raft = raft;
        this.conflicts = new Conflicts(raft.log, raft.trace);
        this.reads = new Reads(raft, this);
    }

    Reads reads() {
        return reads;
    }

    /** Clears the uncommitted size and the pending reads after a change of role or term. */
    void reset() {
        uncommittedBytes = 0;
        reads.reset();
    }

    // Appending to the leader's log

    /** Appends commands proposed on this member, either all or none. */
    StepResult proposeCommands(List<byte[]> commands) {
        if (dropsProposals()) {
            return StepResult.PROPOSAL_DROPPED;
        }
        long next = raft.log.lastIndex() + 1;
        Entry[] entries = new Entry[commands.size()];
        for (int i = 0; i < entries.length; i++) {
            entries[i] = new Entry(raft.term, next + i, EntryType.NORMAL, commands.get(i));
        }
        return appendAndReplicate(entries);
    }

    /** Appends entries that already have a term and an index, and replicates them. */
    StepResult appendAndReplicate(Entry[] entries) {
        if (entries.length == 0) {
            throw new IllegalArgumentException("a proposal needs at least one entry");
        }
        if (!appendLocally(Arrays.asList(entries))) {
            return StepResult.PROPOSAL_DROPPED;
        }
        broadcastAppend();
        return StepResult.OK;
    }

    /**
     * Returns true if proposals must be dropped. A leader drops proposals if it was removed from the cluster. It also
     * drops them during a leadership transfer, so that the transfer target can catch up.
     */
    boolean dropsProposals() {
        if (raft.leadTransferee != RaftState.NONE) {
            raft.trace.debug(
                    "%x dropped a proposal in term %d: it is transferring leadership to %x",
                    raft.id, raft.term, raft.leadTransferee);
            return true;
        }
        return raft.tracker.progress(raft.id) == null;
    }

    long uncommittedBytes() {
        return uncommittedBytes;
    }

    /**
     * Appends entries that already have a term and an index. Returns false if the entries would exceed the uncommitted
     * size limit.
     *
     * <p>The leader's own copy of the entries may count toward the quorum only after that copy is durable (Raft thesis,
     * section 10.2.1). The leader therefore sends itself an append response, which is delivered after the log write.
     */
    boolean appendLocally(List<Entry> entries) {
        if (!reserveUncommitted(Entry.payloadSize(entries))) {
            raft.trace.warn("%x dropped a proposal: the limit on uncommitted bytes is reached", raft.id);
            return false;
        }
        raft.log.append(entries);
        raft.outbox.send(AppendResponse.accepted(raft.id, raft.id, raft.term, raft.log.lastIndex()));
        return true;
    }

    /**
     * Subtracts the size of applied entries from the uncommitted size. The result is clamped at 0, because entries of
     * earlier terms were never added to it.
     */
    void releaseUncommitted(long bytes) {
        uncommittedBytes = Math.max(uncommittedBytes - bytes, 0);
    }

    /**
     * Adds a proposal's size to the uncommitted size, if the sum is within the limit. An empty proposal is always
     * accepted. While nothing is uncommitted, a proposal of any size is accepted. Without this exception, a proposal
     * that is larger than the limit could never succeed.
     */
    private boolean reserveUncommitted(long bytes) {
        if (uncommittedBytes > 0 && bytes > 0 && bytes > raft.config.maxUncommittedSize() - uncommittedBytes) {
            return false;
        }
        uncommittedBytes += bytes;
        return true;
    }

    // Responses and the commit index

    /** Handles an append response. Returns true if the follower accepted the append and the response is not stale. */
    boolean onAppendResponse(AppendResponse response, Progress follower) {
        follower.setRecentActive(true);
        if (response.reject()) {
            onRejected(response, follower);
            return false;
        }
        return onAccepted(response, follower);
    }

    /**
     * Handles a log mismatch at the append's previous index: moves the next index back past all entries that cannot
     * match.
     */
    private void onRejected(AppendResponse response, Progress follower) {
        raft.trace.debug(
                "%x: append rejected with hint index %d, hint term %d by %x; previous index was %d",
                raft.id, response.hintIndex(), response.hintTerm(), response.from(), response.index());
        long hint = response.hintIndex();
        if (response.hintTerm() > 0) {
            // The follower's entries up to the hint index have terms no higher than the hint term. Leader entries with
            // a higher term therefore cannot match them.
            hint = conflicts.lastPossibleMatch(hint, response.hintTerm());
        }
        if (follower.maybeDecreaseTo(response.index(), hint)) {
            raft.trace.debug("%x moved the next index of %x back: %s", raft.id, response.from(), follower);
            if (follower.state() == ProgressState.REPLICATE) {
                follower.becomeProbe();
            }
            sendAppend(response.from(), follower);
        }
    }

    private boolean onAccepted(AppendResponse response, Progress follower) {
        boolean advanced = follower.maybeUpdate(response.index());
        // A response ends probing even if it only confirms the current match index. Such a response shows that the
        // follower is reachable and that the follower's log matches the leader's.
        if (!advanced && !(follower.state() == ProgressState.PROBE && follower.match() == response.index())) {
            return false;
        }
        updateState(response, follower);
        boolean self = response.from() == raft.id;
        if (advanceCommit()) {
            broadcastCommit();
        } else if (!self && follower.canBumpCommit(raft.log.committed())) {
            bumpCommit(response.from(), follower);
        }
        if (!self) {
            sendMissing(response.from(), follower);
        }
        return true;
    }

    private void updateState(AppendResponse response, Progress follower) {
        switch (follower.state()) {
            case PROBE -> follower.becomeReplicate();
            case REPLICATE -> follower.inflights().freeUpTo(response.index());
            case SNAPSHOT -> {
                // The follower may have installed a different snapshot than the one that was sent. Replication can
                // resume if the leader's log contains the next entry that the follower needs.
                if (follower.match() + 1 >= raft.log.firstIndex()) {
                    raft.trace.debug(
                            "%x resumes appends to %x, which no longer needs a snapshot: %s",
                            raft.id, response.from(), follower);
                    follower.becomeProbe();
                    follower.becomeReplicate();
                }
            }
        }
    }

    void onHeartbeatResponse(HeartbeatResponse response, Progress follower) {
        follower.setRecentActive(true);
        follower.resume();
        if (follower.match() < raft.log.lastIndex() || follower.state() == ProgressState.PROBE) {
            sendAppend(response.from(), follower);
        }
        reads.onHeartbeatResponse(response);
    }

    /** Handles a report that a follower is unreachable. An append was probably lost, so pipelining stops. */
    void onUnreachable(long from, Progress follower) {
        if (follower.state() == ProgressState.REPLICATE) {
            follower.becomeProbe();
        }
        raft.trace.debug("%x was notified that %x is unreachable: %s", raft.id, from, follower);
    }

    /**
     * Handles the result of a snapshot transfer. After a success, replication stays paused until the follower responds
     * to the snapshot. After a failure, it stays paused until the follower responds to the next heartbeat.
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

    /**
     * Commits the entries that a quorum has stored, and returns true if the commit index advanced. Also releases the
     * reads that waited for the first commit of this term.
     *
     * <p>The leader counts replicas only for entries of its own term. An entry of an earlier term can be stored on a
     * majority and still be overwritten (Raft thesis, section 3.6.2).
     */
    boolean advanceCommit() {
        if (!raft.log.maybeCommit(raft.tracker.committed(), raft.term)) {
            return false;
        }
        reads.onCommit();
        return true;
    }

    // Sending

    /**
     * Sends an append to every unpaused follower, even if the append has no entries and carries only the commit index.
     */
    void broadcastAppend() {
        if (raft.config.reduceMessages()) {
            updatePending = true;
        } else {
            broadcast(true);
        }
    }

    /** Sends a new commit index and any missing entries to every unpaused follower. */
    private void broadcastCommit() {
        if (raft.config.reduceMessages()) {
            updatePending = true;
            return;
        }
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                sendCommit(progress.idAt(i), progress.at(i));
            }
        }
    }

    /** Returns true when {@link #endRound} has something to send. */
    boolean updatePending() {
        return updatePending;
    }

    /**
     * Returns true if the leader has deferred sending the commit index to some follower. The leader defers sending if
     * no request on that follower is waiting for the commit.
     */
    boolean commitDeferred() {
        return commitDeferred;
    }

    /** Makes the next {@link #endRound} send the commit index to all followers. */
    void flushCommit() {
        updatePending |= commitDeferred;
        commitFlushRequested = commitDeferred;
    }

    /** Records that a request on a follower waits for an index to be committed. */
    void await(Progress follower, long index) {
        follower.awaits(index);
        updatePending |= commitDeferred;
    }

    /**
     * Sends the deferred updates, batched per follower. If an update would carry only the commit index, and no request
     * on the follower is waiting for the commit, the update stays deferred until there are entries to send.
     */
    void endRound() {
        if (!updatePending) {
            return;
        }
        boolean all = commitFlushRequested;
        updatePending = false;
        commitDeferred = false;
        commitFlushRequested = false;
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; raft.isLeader() && i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                sendUpdate(progress.idAt(i), progress.at(i), all);
            }
        }
    }

    private void sendUpdate(long to, Progress follower, boolean includeCommitOnly) {
        boolean complete = follower.state() == ProgressState.REPLICATE && follower.wasSent(raft.log.lastIndex());
        if (complete && follower.wasCommitSent(raft.log.committed())) {
            return;
        }
        if (complete && !includeCommitOnly && !follower.isAwaited(raft.log.committed())) {
            commitDeferred = true;
            return;
        }
        sendCommit(to, follower);
        sendMissing(to, follower);
    }

    /**
     * Sends the commit index to a follower that has not received it yet. If {@code reduceMessages} is on,
     * {@link #endRound} sends the index instead.
     */
    private void bumpCommit(long to, Progress follower) {
        if (raft.config.reduceMessages()) {
            updatePending = true;
        } else {
            sendCommit(to, follower);
        }
    }

    private void sendCommit(long to, Progress follower) {
        // A follower does not acknowledge a quiet append. If the in-flight window is full or the follower is being
        // probed, the leader needs a response to resume replication, so the append must not be quiet.
        boolean quiet = raft.config.reduceMessages()
                && follower.state() == ProgressState.REPLICATE
                && !follower.inflights().full();
        send(to, follower, true, quiet);
    }

    /** Sends an append to every unpaused follower that lacks entries. */
    void broadcastMissing() {
        broadcast(false);
    }

    /** Sends every follower its missing entries, as far as flow control allows. */
    void resumeAll() {
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                sendMissing(progress.idAt(i), progress.at(i));
            }
        }
    }

    private void broadcast(boolean evenIfEmpty) {
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                send(progress.idAt(i), progress.at(i), evenIfEmpty);
            }
        }
    }

    /**
     * Sends a heartbeat to every follower.
     *
     * @param readContext the sequence number of the latest read that waits for this heartbeat round, or 0 if there is
     *     none
     */
    void broadcastHeartbeat(long readContext) {
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                sendHeartbeat(progress.idAt(i), progress.at(i), readContext);
            }
        }
    }

    /** Sends the periodic heartbeat to each follower for which recent appends have not replaced it. */
    void onHeartbeatDue() {
        long readContext = reads.context();
        boolean maySkip = raft.config.reduceMessages()
                && readContext == 0
                && raft.config.electionTick() / raft.config.heartbeatTick() >= MIN_HEARTBEATS_TO_SKIP;
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            Progress follower = progress.at(i);
            if (progress.idAt(i) != raft.id && !follower.skipsHeartbeat(maySkip && isUpToDate(follower))) {
                sendHeartbeat(progress.idAt(i), follower, readContext);
            }
        }
    }

    private boolean isUpToDate(Progress follower) {
        return follower.state() == ProgressState.REPLICATE
                && follower.match() == raft.log.lastIndex()
                && follower.wasCommitSent(raft.log.committed());
    }

    /**
     * Sends a heartbeat. Its commit index is capped at the follower's match index. Without the cap, the follower could
     * commit entries that differ from the leader's.
     */
    private void sendHeartbeat(long to, Progress follower, long readContext) {
        long commit = Math.min(follower.match(), raft.log.committed());
        raft.outbox.send(new Heartbeat(raft.id, to, raft.term, commit, readContext));
        follower.sentCommit(commit);
    }

    /** Sends an append to one follower unless it is paused. */
    void sendAppend(long to, Progress follower) {
        send(to, follower, true);
    }

    /** Sends one follower its missing entries, as far as flow control allows. */
    private void sendMissing(long to, Progress follower) {
        boolean more = true;
        while (more) {
            more = send(to, follower, false);
        }
    }

    private boolean send(long to, Progress follower, boolean evenIfEmpty) {
        return send(to, follower, evenIfEmpty, false);
    }

    private boolean send(long to, Progress follower, boolean evenIfEmpty, boolean quietIfEmpty) {
        if (follower.isPaused()) {
            return false;
        }
        long prevIndex = follower.next() - 1;
        long prevTerm = raft.log.term(prevIndex);
        if (prevTerm == Storage.UNKNOWN_TERM) {
            return sendSnapshot(to, follower);
        }
        List<Entry> entries = List.of();
        if (follower.state() != ProgressState.REPLICATE || !follower.inflights().full()) {
            List<Entry> found = raft.log.entriesFrom(follower.next(), raft.config.maxSizePerMessage());
            if (found == null) {
                return evenIfEmpty && sendSnapshot(to, follower);
            }
            if (found.isEmpty() && follower.next() <= raft.log.lastIndex()) {
                // The entries are being loaded from disk; resumeAll sends them afterwards.
                return false;
            }
            entries = found;
        }
        // An empty append may be sent even if the in-flight window is full. If all in-flight appends were lost, only
        // the response to this empty append can free the window.
        if (entries.isEmpty() && !evenIfEmpty) {
            return false;
        }
        long commit = raft.log.committed();
        boolean quiet = quietIfEmpty && entries.isEmpty();
        raft.outbox.send(new Append(raft.id, to, raft.term, prevIndex, prevTerm, commit, entries, quiet));
        follower.sentEntries(entries.size(), Entry.payloadSize(entries));
        follower.sentCommit(commit);
        return true;
    }

    private boolean sendSnapshot(long to, Progress follower) {
        if (!follower.isRecentActive()) {
            raft.trace.debug("postponed the snapshot for %x, which has not responded recently", to);
            return false;
        }
        Snapshot snapshot = raft.log.snapshot();
        if (snapshot == null) {
            raft.trace.debug("%x has no snapshot ready for %x yet", raft.id, to);
            return false;
        }
        if (snapshot.isEmpty()) {
            throw raft.trace.fatal("storage returned an empty snapshot");
        }
        raft.trace.debug(
                "%x (first index %d, commit index %d) sends the snapshot at index %d, term %d to %x: %s",
                raft.id, raft.log.firstIndex(), raft.log.committed(), snapshot.index(), snapshot.term(), to, follower);
        follower.becomeSnapshot(snapshot.index());
        raft.trace.debug("%x suspends appends to %x during the snapshot transfer: %s", raft.id, to, follower);
        raft.outbox.send(new InstallSnapshot(raft.id, to, raft.term, snapshot));
        return true;
    }
}
