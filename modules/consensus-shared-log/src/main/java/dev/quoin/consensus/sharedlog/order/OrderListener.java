package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.Membership;
import dev.quoin.consensus.sharedlog.record.LogRecord;

/** Receives the effects that log records have on this process. Called on the apply thread; must not block. */
public interface OrderListener {
    /** Called if a command from this process was dropped because the leader changed after the command was proposed. */
    void outdated(long number);

    /**
     * Called when a membership change of this process has been applied or rejected.
     *
     * @param refusal the state machine's reason, or empty if the change was applied
     */
    void changed(long number, Membership after, String refusal);

    /**
     * Called if the cluster was founded from an initial state that this member does not have. Nothing is applied until
     * a snapshot arrives.
     */
    void behind();

    /** Called if a removal from this process was skipped, because its term has ended. */
    void voided(long number);

    /** Called before any membership change that follows the founding record. */
    void changing();

    /** Called for a member's report that its state is durable up to a position. */
    void durable(LogRecord report);

    /** Called for a member's snapshot request. The progress includes that record. */
    void wanted(LogRecord request);

    /** Called for a member's mark. */
    void marked(LogRecord mark);

    /** Called for each record that any process of this member has appended. */
    void wrote(long position, LogRecord record);
}
