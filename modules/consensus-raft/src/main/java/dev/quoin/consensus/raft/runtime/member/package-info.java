/** Cluster membership: configurations, pending changes and pending leadership transfers. */
@NullMarked
package dev.quoin.consensus.raft.runtime.member;

import org.jspecify.annotations.NullMarked;
