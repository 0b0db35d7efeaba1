package dev.quoin.consensus.raft.algorithm;

/** Advances the leader's commit index. */
final class Commits {
    private final RaftState raft;
    private final Reads reads;

    Commits(RaftState raft, Reads reads) {
        this.raft = raft;
        this.reads = reads;
    }

    /**
     * Commits the entries that a quorum has stored, releases the reads that waited for a commit in this term, and
     * returns true if the commit index advanced. Only entries of the leader's own term are committed by counting
     * replicas: an entry of an earlier term can be stored on a majority and still be overwritten (Raft thesis, section
     * 3.6.2).
     */
    boolean advance() {
        if (!raft.log.maybeCommit(raft.tracker.committed(), raft.term)) {
            return false;
        }
        reads.onCommit();
        return true;
    }
}
