/** Logging and invariant violations. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.trace;

import org.jspecify.annotations.NullMarked;
