package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusNode.DropListener;

/**
 * A command to be appended.
 *
 * @param term the term in which this member proposed the command as the leader, or 0 if this member was not the leader.
 *     A command with a nonzero term is valid only in that term
 */
record Proposal(byte[] command, long term, DropListener listener) {}
