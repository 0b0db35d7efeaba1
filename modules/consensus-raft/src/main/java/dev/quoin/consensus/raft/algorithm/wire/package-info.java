/** The reader and writer that membership changes and both peer protocols are encoded with. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.wire;

import org.jspecify.annotations.NullMarked;
