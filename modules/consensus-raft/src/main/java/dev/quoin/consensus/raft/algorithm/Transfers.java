package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.TimeoutNow;
import dev.quoin.consensus.raft.algorithm.tracker.Progress;

/**
 * Transfers leadership (Raft thesis, section 3.10). The leader drops proposals until the transfer completes or an
 * election timeout passes.
 */
final class Transfers {
    private final RaftState raft;
    private final Replication replication;

    Transfers(RaftState raft, Replication replication) {
        this.raft = raft;
        this.replication = replication;
    }

    void begin(long transferee, Progress progress) {
        if (progress.isLearner()) {
            raft.trace.debug("%x refused to transfer leadership to a learner", raft.id);
            return;
        }
        if (raft.leadTransferee == transferee) {
            raft.trace.info(
                    "%x (term %d) is already transferring leadership to %x",
                    raft.id, raft.term, transferee);
            return;
        }
        if (raft.leadTransferee != RaftState.NONE) {
            long previous = raft.leadTransferee;
            abort();
            raft.trace.info("%x (term %d) canceled the leadership transfer to %x", raft.id, raft.term, previous);
        }
        if (transferee == raft.id) {
            raft.trace.debug("%x ignored a request to transfer leadership to itself", raft.id);
            return;
        }
        start(transferee, progress);
    }

    private void start(long transferee, Progress progress) {
        raft.trace.info("%x (term %d) begins a leadership transfer to %x", raft.id, raft.term, transferee);
        raft.timers.restartElection();
        raft.leadTransferee = transferee;
        if (progress.match() == raft.log.lastIndex()) {
            sendTimeoutNow(transferee);
            raft.trace.info(
                    "%x asks %x to campaign now: its log is up to date",
                    raft.id, transferee);
        } else {
            replication.sendAppend(transferee, progress);
        }
    }

    /** Tells the transfer target to campaign once its log has caught up. */
    void onProgress(long from, Progress progress) {
        if (from == raft.leadTransferee && progress.match() == raft.log.lastIndex()) {
            raft.trace.info("%x asks %x to campaign now: its log has caught up", raft.id, from);
            sendTimeoutNow(from);
        }
    }

    void abort() {
        raft.leadTransferee = RaftState.NONE;
    }

    private void sendTimeoutNow(long to) {
        raft.outbox.send(new TimeoutNow(raft.id, to, raft.term));
    }
}
