/** Test members and groups, which act only when a test drives them. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.support;

import org.jspecify.annotations.NullMarked;
