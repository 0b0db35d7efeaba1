package dev.quoin.consensus.sharedlog.place;

/**
 * Maps log positions to entry indexes. A position and its index differ by a constant offset, which has two causes.
 * First, a cluster may start from a state with a nonzero index. Second, the founding record takes only one position,
 * but takes one index for each founding member.
 *
 * @param founded the position of the founding record, or 0 if it is not known yet
 * @param index the index of the initial state
 * @param members the number of founding members. Their indexes directly follow {@code index}
 */
public record Numbering(long founded, long index, int members) {
    /** Returns the numbering for a member that has not yet read the founding record. */
    public static Numbering unknown(long index) {
        return new Numbering(0, index, 0);
    }

    /** Returns true if the founding record has been read. */
    public boolean isKnown() {
        return founded > 0;
    }

    /** Converts a position to an entry index. The position must be after the founding record. */
    public long indexOf(long position) {
        return position - founded + lastFounder();
    }

    /**
     * Converts an entry index to a position. For an index below {@link #lastFounder}, returns the position just before
     * the founding record.
     */
    public long positionOf(long entry) {
        return entry < lastFounder() ? founded - 1 : entry - lastFounder() + founded;
    }

    /** Returns the index of the entry that adds the last founding member. */
    public long lastFounder() {
        return index + members;
    }

    /** Returns true if a state at this index holds nothing but the initial state and founding members. */
    public boolean isInitial(long applied) {
        return applied >= index && applied <= lastFounder();
    }
}
