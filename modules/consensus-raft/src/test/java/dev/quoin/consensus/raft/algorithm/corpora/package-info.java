/** Runs etcd's Raft test corpora, which consist of commands and their exact expected output. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.corpora;

import org.jspecify.annotations.NullMarked;
