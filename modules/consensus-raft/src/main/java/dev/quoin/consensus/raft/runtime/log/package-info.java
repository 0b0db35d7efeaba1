/** The log thread, its queue, and the algorithm's view of the log. */
@NullMarked
package dev.quoin.consensus.raft.runtime.log;

import org.jspecify.annotations.NullMarked;
