/** Linearizable reads without log writes: tracks the heartbeat round that each read waits for. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.read;

import org.jspecify.annotations.NullMarked;
