package dev.quoin.consensus.sharedlog.record;

/**
 * The binding of a mark's writer to the log that holds the mark.
 *
 * @param since the position from which the writing process has waited on this log, unless this is one of the constants
 * @param isFounder true if the writer has pledged its founding vote to this log
 */
public record Stance(long since, boolean isFounder) {
    /** The writer is bound to this log. Marks of earlier releases decode to this value. */
    public static final Stance BOUND = new Stance(0, false);

    /** The writer is not bound to this log, and may still return to another. */
    public static final Stance VISITING = new Stance(Long.MAX_VALUE, false);
}
