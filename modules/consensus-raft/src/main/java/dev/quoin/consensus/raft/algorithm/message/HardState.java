package dev.quoin.consensus.raft.algorithm.message;

import org.jspecify.annotations.Nullable;

/**
 * The state that a member must persist.
 *
 * @param term the latest term seen
 * @param vote the candidate voted for in that term, or 0
 * @param commit the highest index known to be committed. Losing an update of this index in a crash is harmless, so no
 *     fsync is needed if nothing else has changed
 */
public record HardState(long term, long vote, long commit) {
    /** The state of a new member. */
    public static final HardState EMPTY = new HardState(0, 0, 0);

    /**
     * Compares all components. This method and {@code hashCode} are written by hand, because bootstrapping the record's
     * generated methods adds 5 ms to startup.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HardState that && term == that.term && vote == that.vote && commit == that.commit;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(term * 31 + vote) * 31 + Long.hashCode(commit);
    }

    /** Returns true if all fields are 0. */
    public boolean isEmpty() {
        return term == 0 && vote == 0 && commit == 0;
    }
}
