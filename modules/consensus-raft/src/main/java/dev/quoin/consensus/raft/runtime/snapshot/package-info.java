/** Outgoing and incoming state machine snapshots. */
@NullMarked
package dev.quoin.consensus.raft.runtime.snapshot;

import org.jspecify.annotations.NullMarked;
