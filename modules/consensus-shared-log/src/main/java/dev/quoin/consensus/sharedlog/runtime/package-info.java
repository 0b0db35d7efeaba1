/**
 * Runs a member on a shared log, with two threads.
 *
 * <ul>
 *   <li><b>shared-log</b> ({@code EngineThread}) appends to the log. It batches queued records, keeps a few appends in
 *       flight, and ensures that there is a leader.
 *   <li><b>shared-log-apply</b> ({@code LogFeeder}) reads the log. It applies the records of all members, trims the
 *       log, and sends and installs snapshots.
 * </ul>
 *
 * <p>A command or read barrier is not complete when the log acknowledges its append. It completes only when the apply
 * thread has processed its record.
 */
@NullMarked
package dev.quoin.consensus.sharedlog.runtime;

import org.jspecify.annotations.NullMarked;
