/**
 * Replaces a member that has lost its data. {@link dev.quoin.control.repair.Enrollment} runs on that member, and
 * {@link dev.quoin.control.repair.RepairCoordinator} on the leader. See docs/internals/repair.md for the invariants.
 */
@NullMarked
package dev.quoin.control.repair;

import org.jspecify.annotations.NullMarked;
