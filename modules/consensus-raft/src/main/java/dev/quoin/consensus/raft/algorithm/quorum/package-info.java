/** Quorum calculations for simple and joint configurations: committed indexes and vote results. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.quorum;

import org.jspecify.annotations.NullMarked;
