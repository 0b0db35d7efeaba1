package dev.quoin.api.consensus;

/**
 * A limit on a member's part in elections. It replaces the entries and votes that a rolled-back member has lost.
 *
 * @param lastIndex with {@code lastTerm}, the end of the oldest log that the member may help to elect, its own included
 * @param minTerm the lowest term in which the member may vote or follow a leader
 */
public record ElectionLimit(long lastIndex, long lastTerm, long minTerm) {
    /** Limits nothing. */
    public static final ElectionLimit NONE = new ElectionLimit(0, 0, 0);

    /** Keeps the member from campaigning and from voting. */
    public static final ElectionLimit ABSTAIN = new ElectionLimit(Long.MAX_VALUE, Long.MAX_VALUE, 0);

    /** Returns true if a log with this end is at least as up to date as the limit (Raft thesis, section 3.6.1). */
    public boolean allows(long logIndex, long logTerm) {
        return logTerm > lastTerm || (logTerm == lastTerm && logIndex >= lastIndex);
    }
}
