package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;

/**
 * Replicates entries from the leader to a follower (AppendEntries).
 *
 * @param from the leader
 * @param to the follower
 * @param term the leader's term
 * @param prevIndex the index that precedes the entries
 * @param prevTerm the term of the entry at {@code prevIndex}
 * @param commit the leader's commit index, which may be higher than the last entry's index
 * @param entries consecutive entries; empty for a probe or a commit index update
 * @param quiet whether the follower responds only to reject the append
 */
public record Append(
        long from, long to, long term, long prevIndex, long prevTerm, long commit, List<Entry> entries, boolean quiet)
        implements PeerMessage {
    /** Creates an append that requires a response. */
    public Append(long from, long to, long term, long prevIndex, long prevTerm, long commit, List<Entry> entries) {
        this(from, to, term, prevIndex, prevTerm, commit, entries, false);
    }

    @Override
    public MessageType type() {
        return MessageType.APPEND;
    }

    /** Returns the index of the last entry, or {@code prevIndex} if there are no entries. */
    public long lastIndex() {
        return prevIndex + entries.size();
    }

    /** Returns the part of this append that follows one of its entries. */
    public Append after(long index) {
        int skipped = (int) (index - prevIndex);
        long termAtIndex = entries.get(skipped - 1).term();
        return new Append(from, to, term, index, termAtIndex, commit, entries.subList(skipped, entries.size()), quiet);
    }
}
