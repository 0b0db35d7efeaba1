/** Leases: their stored state, and the timers that expire them on the leader. */
@NullMarked
package dev.quoin.core.lease;

import org.jspecify.annotations.NullMarked;
