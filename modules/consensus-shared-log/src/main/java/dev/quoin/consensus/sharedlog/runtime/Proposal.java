package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusNode.DropListener;

/**
 * A command to be appended.
 *
 * @param term the only term in which the command is valid. A leader sets it at the proposal. Otherwise it is 0 until
 *     the command leaves the queue
 * @param ordered true for an urgent command of the leader, such as a lease checkpoint. The ordered commands of a term
 *     are applied in the order of their proposal, or else a late checkpoint could shorten a renewed lease
 */
record Proposal(byte[] command, long term, boolean ordered, DropListener listener) {
    /** Returns this proposal with its final term, and reports that term to the listener. */
    Proposal begin(long currentTerm) {
        Proposal bound = term == 0 ? new Proposal(command, currentTerm, ordered, listener) : this;
        listener.begun();
        listener.sent(bound.term, true);
        return bound;
    }
}
