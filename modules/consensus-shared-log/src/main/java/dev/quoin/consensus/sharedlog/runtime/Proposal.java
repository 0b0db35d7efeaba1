package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.consensus.ConsensusNode.DropListener;

/**
 * A command to be appended.
 *
 * @param term the term in which this member led when the command was proposed, and the only one in which it is valid; 0
 *     if this member was not the leader
 */
record Proposal(byte[] command, long term, DropListener listener) {}
