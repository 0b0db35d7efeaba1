package dev.quoin.consensus.sharedlog.place;

/**
 * Maps log positions to entry indexes. They differ by a constant, because a cluster may start from a state with a
 * nonzero index, and the founding members take one index each but share one record.
 *
 * @param founded the position of the founding record, or 0 if it is not known yet
 * @param index the index of the initial state
 * @param members the number of founding members, whose indexes follow the initial state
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

    /** Returns the index of a position after the founding record. */
    public long indexOf(long position) {
        return position - founded + lastFounder();
    }

    /**
     * Returns the position of an index, or the position before the founding record if the index precedes the last
     * founder's.
     */
    public long positionOf(long entry) {
        return entry < lastFounder() ? founded - 1 : entry - lastFounder() + founded;
    }

    /** Returns the index of the last founding member. */
    public long lastFounder() {
        return index + members;
    }
}
