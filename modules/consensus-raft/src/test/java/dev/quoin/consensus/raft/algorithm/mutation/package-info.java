/** Mutation tests: each breaks one rule of the algorithm and checks that a test detects it. */
@NullMarked
package dev.quoin.consensus.raft.algorithm.mutation;

import org.jspecify.annotations.NullMarked;
