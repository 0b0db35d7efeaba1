package dev.quoin.consensus.sharedlog.record;

/**
 * The process that appended a record.
 *
 * @param member the member ID
 * @param incarnation a random incarnation number that distinguishes the member's processes
 */
public record Writer(long member, int incarnation) {
    /** The placeholder for no writer. */
    public static final Writer NONE = new Writer(0, 0);
}
