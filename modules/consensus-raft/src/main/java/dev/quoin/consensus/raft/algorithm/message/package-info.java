/**
 * Immutable messages between members, and between a member and its log and apply threads. Entries and their data are
 * shared by reference, so arrays and lists must not be modified after they are passed in.
 */
@NullMarked
package dev.quoin.consensus.raft.algorithm.message;

import org.jspecify.annotations.NullMarked;
