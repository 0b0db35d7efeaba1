/**
 * Replaces a member that has lost its data. {@link dev.quoin.core.repair.Enrollment} runs on that member, and
 * {@link dev.quoin.core.repair.RepairCoordinator} on the leader. See docs/internals/repair.md for the invariants.
 */
@NullMarked
package dev.quoin.core.repair;

import org.jspecify.annotations.NullMarked;
