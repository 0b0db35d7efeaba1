package dev.quoin.api.consensus;

import java.util.OptionalLong;

/**
 * Lets an engine apply committed entries before they are durable in its local log, so that a slow disk does not delay
 * this member's clients. A crash can then leave a state that is newer than the log. This interface tells that case from
 * a log that has lost durable entries.
 */
public interface AheadOfLog {
    /**
     * Announces entries that are committed, but not yet durable in the local log. They include no membership change.
     * The announcement becomes durable no later than the first of them does in the state.
     *
     * <p>Thread: the apply thread, before it passes those entries to {@link StateMachine#apply}.
     *
     * @param durableIndex the index up to which the local log is durable
     * @param lastIndex the index of the last announced entry
     */
    void announce(long durableIndex, long lastIndex);

    /**
     * Returns the term of the last applied entry, if an announcement explains why the log ends before that entry.
     * Otherwise the result is empty, and the log has lost durable entries.
     *
     * <p>Thread: any, before the engine applies anything.
     */
    OptionalLong termIfAheadOf(long lastLogIndex);
}
