/** The path of proposals into the log: queues, limits and stage latencies. */
@NullMarked
package dev.quoin.consensus.raft.runtime.propose;

import org.jspecify.annotations.NullMarked;
