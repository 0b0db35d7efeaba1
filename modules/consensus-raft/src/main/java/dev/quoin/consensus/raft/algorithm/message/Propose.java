package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;

/**
 * Asks the leader to append entries, which carry neither term nor index yet. A follower forwards it to its leader.
 *
 * @param from the proposing member
 * @param to the leader
 * @param entries at least one
 * @param boundTerm if not 0, only the leader of this term may append the entries, and no member forwards them
 */
public record Propose(long from, long to, List<Entry> entries, long boundTerm) implements PeerMessage {
    /** Creates a proposal that any leader may append. */
    public Propose(long from, long to, List<Entry> entries) {
        this(from, to, entries, 0);
    }

    /** Returns a proposal of the entries in {@code [start, end)}, with the same binding. */
    public Propose slice(int start, int end) {
        return new Propose(from, to, entries.subList(start, end), boundTerm);
    }

    @Override
    public long term() {
        return 0;
    }

    @Override
    public MessageType type() {
        return MessageType.PROPOSE;
    }
}
