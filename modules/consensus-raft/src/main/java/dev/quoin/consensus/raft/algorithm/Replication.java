package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.log.Storage;
import dev.quoin.consensus.raft.algorithm.message.Append;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Heartbeat;
import dev.quoin.consensus.raft.algorithm.message.InstallSnapshot;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressMap;
import dev.quoin.consensus.raft.algorithm.tracker.ProgressState;
import java.util.List;

/** Sends appends, heartbeats and snapshots from the leader to its followers (Raft thesis, section 3.5). */
final class Replication {
    private final RaftState raft;
    private boolean owesNews;
    private boolean owesCommit;
    private boolean hurried;

    Replication(RaftState raft) {
        this.raft = raft;
    }

    /** Sends an append to every unpaused follower, even if it carries only the commit index. */
    void broadcastAppend() {
        if (raft.config.sparesMessages()) {
            owesNews = true;
        } else {
            broadcast(true);
        }
    }

    /** Sends a new commit index and any missing entries to every unpaused follower. */
    void broadcastCommit() {
        if (raft.config.sparesMessages()) {
            owesNews = true;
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
    boolean owesNews() {
        return owesNews;
    }

    /** Returns true while the commit index is withheld from a follower on which no request waits for it. */
    boolean owesCommit() {
        return owesCommit;
    }

    /** Makes the next {@link #endRound} send the commit index to all followers. */
    void hurryCommit() {
        owesNews |= owesCommit;
        hurried = owesCommit;
    }

    /** Records that a request on a follower waits for an index to be committed. */
    void await(Progress follower, long index) {
        follower.awaits(index);
        owesNews |= owesCommit;
    }

    /**
     * Sends the deferred updates, batched per follower. A commit-only update waits for the next entries unless a
     * request on that follower needs it.
     */
    void endRound() {
        if (!owesNews) {
            return;
        }
        boolean all = hurried;
        owesNews = false;
        owesCommit = false;
        hurried = false;
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; raft.isLeader() && i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                tell(progress.idAt(i), progress.at(i), all);
            }
        }
    }

    private void tell(long to, Progress follower, boolean evenCommitAlone) {
        boolean complete = follower.state() == ProgressState.REPLICATE && follower.wasSent(raft.log.lastIndex());
        if (complete && follower.wasTold(raft.log.committed())) {
            return;
        }
        if (complete && !evenCommitAlone && !follower.isAwaited(raft.log.committed())) {
            owesCommit = true;
            return;
        }
        sendCommit(to, follower);
        sendMissing(to, follower);
    }

    /** Sends the commit index to one follower that lacks it, or defers that to {@link #endRound}. */
    void bumpCommit(long to, Progress follower) {
        if (raft.config.sparesMessages()) {
            owesNews = true;
        } else {
            sendCommit(to, follower);
        }
    }

    private void sendCommit(long to, Progress follower) {
        // If the window is full or the follower is being probed, the leader needs a response to resume replication.
        boolean quiet = raft.config.sparesMessages()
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
     * @param readContext the number of the latest read that waits for this round, or 0
     */
    void broadcastHeartbeat(long readContext) {
        ProgressMap progress = raft.tracker.progress();
        for (int i = 0; i < progress.size(); i++) {
            if (progress.idAt(i) != raft.id) {
                sendHeartbeat(progress.idAt(i), progress.at(i), readContext);
            }
        }
    }

    /**
     * Sends a heartbeat. The commit index is capped at the match index; otherwise the follower could commit entries
     * that differ from the leader's.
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
    void sendMissing(long to, Progress follower) {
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
        // Empty appends pass even if the window is full. Otherwise, losing all in-flight appends would block it
        // forever.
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
            raft.trace.debug(
                    "%x has no snapshot ready for %x yet", raft.id, to);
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
