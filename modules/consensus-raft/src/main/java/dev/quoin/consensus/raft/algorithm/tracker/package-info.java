/** The leader's view of each follower: match index, replication state and in-flight appends. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.tracker;

import org.jspecify.annotations.NullMarked;
