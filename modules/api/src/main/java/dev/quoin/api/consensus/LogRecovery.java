package dev.quoin.api.consensus;

import java.util.Map;

/**
 * The environment of {@link ConsensusProvider#recoverLog}: the operator's choices, and a connection to the members.
 *
 * <p>Thread: the caller of that method.
 */
public interface LogRecovery {
    /** Returns an address for display by member ID, for all known members. */
    Map<Long, String> members();

    /** Returns the ID of the member whose state the operator chose, or 0. */
    long source();

    /** Returns true if the operator has confirmed that no member can use the old log any longer. */
    boolean isOldLogDisabled();

    /** Returns true if nothing may be changed. */
    boolean isDryRun();

    /**
     * Sends a peer RPC to a member's engine, and waits for the response.
     *
     * @throws dev.quoin.api.peer.ClusterException if the member is unreachable or rejects the RPC
     */
    byte[] call(long member, String method, byte[] request);

    /**
     * Tells a member that the cluster will continue from a state that may lack acknowledged writes. The member then
     * raises the revision before it serves, so that no revision is issued twice. An engine SHOULD call this for every
     * reachable member before it lets any of them continue, and not when a member joins a recovered cluster.
     *
     * @throws dev.quoin.api.peer.ClusterException if the member is unreachable or already serves clients
     */
    default void announceLoss(long member) {}

    /** Waits for about a second. */
    void pause();

    /** Shows a line to the operator. */
    void print(String line);
}
