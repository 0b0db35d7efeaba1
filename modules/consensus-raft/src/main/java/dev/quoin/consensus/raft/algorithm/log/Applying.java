package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.trace.Trace;
import java.util.List;

/**
 * Tracks which entries were delivered to the state machine, and which of them it has applied. Limits the total size of
 * the entries that are delivered but not yet applied, so that a slow state machine cannot exhaust memory.
 */
public final class Applying {
    private final RaftLog log;
    private final Trace trace;
    private final long maxBytes;
    private long applied;
    private long deliveredIndex;
    private long bytes;
    private boolean paused;

    Applying(RaftLog log, Trace trace, long applied, long maxBytes) {
        this.log = log;
        this.trace = trace;
        this.applied = applied;
        this.deliveredIndex = applied;
        this.maxBytes = maxBytes;
    }

    /** Returns the highest index that the state machine has applied. */
    public long applied() {
        return applied;
    }

    /** Returns the highest index delivered to the state machine. */
    public long deliveredIndex() {
        return deliveredIndex;
    }

    /**
     * Returns true if entries are ready to be applied.
     *
     * @param unstableToo whether to include entries that are not in storage yet
     */
    public boolean hasNext(boolean unstableToo) {
        // A pending snapshot must be installed before any entry is applied.
        return !paused && !log.hasPendingSnapshot() && deliveredIndex < end(unstableToo);
    }

    /** Returns the committed entries that have not been delivered yet, up to the size limit. */
    public List<Entry> next(boolean unstableToo) {
        if (!hasNext(unstableToo)) {
            return List.of();
        }
        List<Entry> entries = log.slice(deliveredIndex + 1, end(unstableToo) + 1, maxBytes - bytes);
        if (entries == null) {
            throw trace.fatal("entries from index %d were compacted before they were applied", deliveredIndex + 1);
        }
        paused = entries.isEmpty();
        return entries;
    }

    /**
     * Resumes the delivery of committed entries. {@link #next} pauses delivery if the entries must first be loaded from
     * disk.
     */
    public void entriesLoaded() {
        paused = bytes >= maxBytes;
    }

    /** Records that entries were delivered to the state machine. */
    public void accept(List<Entry> entries, boolean unstableToo) {
        deliveredIndex = entries.getLast().index();
        bytes += Entry.encodedSize(entries);
        // If deliverable entries remain, the size limit truncated this batch.
        paused = bytes >= maxBytes || deliveredIndex < end(unstableToo);
    }

    /**
     * Records the state machine's applied index.
     *
     * @param size the encoded size of the newly applied entries
     */
    public void appliedTo(long index, long size) {
        if (index > log.committed() || index < applied) {
            throw trace.fatal(
                    "applied index %d must be between the previous one, %d, and the commit index %d",
                    index, applied, log.committed());
        }
        applied = index;
        deliveredIndex = Math.max(deliveredIndex, index);
        bytes = Math.max(bytes - size, 0);
        paused = bytes >= maxBytes;
    }

    private long end(boolean unstableToo) {
        return unstableToo || log.appliesAhead() ? log.committed() : Math.min(log.committed(), log.stableIndex());
    }
}
