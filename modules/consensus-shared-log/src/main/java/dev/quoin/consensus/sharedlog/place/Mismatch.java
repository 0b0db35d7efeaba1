package dev.quoin.consensus.sharedlog.place;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;

/**
 * The finding that a member's state covers a record that the log does not hold.
 *
 * @param position the position of that record
 */
public record Mismatch(long position) {
    /** The end of every message about lost records. */
    public static final String ADVICE = "; run quoin recover-log";

    /** Returns the error for the operator. */
    public ClusterException error() {
        return new ClusterException(
                Reason.CORRUPT,
                "this member's state does not match the shared log at position " + position
                        + ": it has lost records and was then appended to" + ADVICE);
    }
}
