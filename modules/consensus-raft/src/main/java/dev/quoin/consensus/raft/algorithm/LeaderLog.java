package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.AppendResponse;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import java.util.List;

/** Appends to the leader's own log and limits the size of its uncommitted entries. */
final class LeaderLog {
    private final RaftState raft;
    private long uncommittedBytes;

    LeaderLog(RaftState raft) {
        this.raft = raft;
    }

    long uncommittedBytes() {
        return uncommittedBytes;
    }

    void reset() {
        uncommittedBytes = 0;
    }

    /**
     * Appends entries that already have a term and an index. Returns false if they would exceed the uncommitted size
     * limit. The leader sends itself an append response, so it counts toward the quorum only after the entries are
     * durable (Raft thesis, section 10.2.1).
     */
    boolean append(List<Entry> entries) {
        if (!takeRoom(Entry.payloadSize(entries))) {
            raft.trace.warn(
                    "%x dropped a proposal: the limit on uncommitted bytes is reached",
                    raft.id);
            return false;
        }
        raft.log.append(entries);
        raft.outbox.send(AppendResponse.accepted(raft.id, raft.id, raft.term, raft.log.lastIndex()));
        return true;
    }

    /**
     * Subtracts applied entries from the uncommitted size. Stops at 0, because entries of earlier terms were never
     * counted.
     */
    void giveRoom(long bytes) {
        uncommittedBytes = Math.max(uncommittedBytes - bytes, 0);
    }

    /**
     * Adds a proposal to the uncommitted size if it fits. An empty proposal always fits. So does any proposal while
     * nothing is uncommitted; otherwise a large one could never be accepted.
     */
    private boolean takeRoom(long bytes) {
        if (uncommittedBytes > 0 && bytes > 0 && bytes > raft.config.maxUncommittedSize() - uncommittedBytes) {
            return false;
        }
        uncommittedBytes += bytes;
        return true;
    }
}
