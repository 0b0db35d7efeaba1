package dev.quoin.consensus.sharedlog.order;

import dev.quoin.api.consensus.Membership;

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

    /** Called when a member reports that its state is durable up to a position. */
    void durable(long member, long position);

    /**
     * Called when a member requests a snapshot. All earlier records have been applied.
     *
     * @param position the position of the request record
     * @param request the request ID, which is unchanged while one snapshot is in transit
     * @param earlierRequests the number of earlier requests
     */
    void wanted(long member, long position, long request, long earlierRequests);
}
