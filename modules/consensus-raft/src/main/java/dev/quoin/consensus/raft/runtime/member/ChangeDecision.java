package dev.quoin.consensus.raft.runtime.member;

import dev.quoin.consensus.raft.algorithm.confchange.ConfChange;

/**
 * The outcome of a membership change.
 *
 * @param index the index of its entry
 * @param proposalId the ID by which the proposer recognizes it, or 0
 * @param change the requested change
 * @param refusal the reason for rejecting it, or empty if it was accepted
 */
public record ChangeDecision(long index, long proposalId, ConfChange change, String refusal) {
    public boolean accepted() {
        return refusal.isEmpty();
    }
}
