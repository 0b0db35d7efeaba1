/** Membership changes: their representation, their encoding, and the configurations that they produce. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.confchange;

import org.jspecify.annotations.NullMarked;
