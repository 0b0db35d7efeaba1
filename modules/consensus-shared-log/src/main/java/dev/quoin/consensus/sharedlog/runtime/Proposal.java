package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusNode.DropListener;

/**
 * A command to be appended.
 *
 * @param term the term in which this member proposed the command as the leader, or 0 if this member was not the leader.
 *     A command with a nonzero term is valid only in that term
 * @param ordered true for an urgent command of the leader, such as a lease checkpoint. The ordered commands of a term
 *     are applied in the order of their proposal, or else a late checkpoint could shorten a renewed lease
 */
record Proposal(byte[] command, long term, boolean ordered, DropListener listener) {}
