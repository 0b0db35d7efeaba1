/** Low-level encoding and decoding, used for membership changes and for both peer protocols (Quoin's and etcd's). */
@NullMarked
package dev.quoin.consensus.raft.algorithm.wire;

import org.jspecify.annotations.NullMarked;
