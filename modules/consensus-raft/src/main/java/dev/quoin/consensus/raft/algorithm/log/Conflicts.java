package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.trace.Trace;
import java.util.List;

/** Finds the point at which this log and another diverge. */
public final class Conflicts {
    private final RaftLog log;
    private final Trace trace;

    public Conflicts(RaftLog log, Trace trace) {
        this.log = log;
        this.trace = trace;
    }

    /** Returns the number of leading entries that the log already contains. */
    public int commonPrefix(List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (!log.matches(entry.index(), entry.term())) {
                if (entry.index() <= log.lastIndex()) {
                    trace.info(
                            "the log diverges at index %d: it has term %d, and the leader has term %d",
                            entry.index(), Math.max(log.term(entry.index()), 0), entry.term());
                }
                return i;
            }
        }
        return entries.size();
    }

    /**
     * Returns the highest index, up to {@code index}, at which this log can match another log. The other log's entry at
     * {@code index} has the given {@code term}. Terms never decrease within a log, so this method skips local entries
     * that have a higher term. The result may be the index of a compacted entry, whose term is unknown.
     */
    public long lastPossibleMatch(long index, long term) {
        long candidate = index;
        while (candidate > 0 && log.term(candidate) > term) {
            candidate--;
        }
        return candidate;
    }
}
