/** Coverage marks for the simulator. */
@NullMarked
package dev.quoin.consensus.raft.coverage;

import org.jspecify.annotations.NullMarked;
