package dev.quoin.consensus.sharedlog.record;

/**
 * The process that appended a record.
 *
 * @param member the member ID
 * @param life a random incarnation number that distinguishes the member's processes
 */
public record Writer(long member, int life) {
    /** The placeholder for no writer. */
    public static final Writer NOBODY = new Writer(0, 0);
}
