/**
 * One member's log: its stable part in {@link dev.quoin.consensus.raft.algorithm.log.Storage}, its unstable tail, and
 * its commit and applied indexes.
 */
@NullMarked
package dev.quoin.consensus.raft.algorithm.log;

import org.jspecify.annotations.NullMarked;
