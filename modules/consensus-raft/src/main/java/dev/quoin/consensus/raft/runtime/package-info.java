/**
 * Runs the algorithm on four threads.
 *
 * <ul>
 *   <li><b>raft</b> ({@code RaftDriver}) owns the algorithm. It drains all queued input (proposals, peer messages,
 *       reports from the other threads, reads) into one round and dispatches the resulting work. It never blocks, and
 *       runs on the peer transport's thread if the transport offers that and the member starts with peers.
 *   <li><b>raft-log</b> ({@code LogWriter}) owns the log. It writes all queued requests, syncs once, and only then
 *       responds.
 *   <li><b>raft-apply</b> ({@code EntryFeeder}) owns the state machine. It applies all queued entries as one batch.
 *   <li><b>raft-read</b> ({@code EntryLoader}) reads entries that are no longer in memory.
 * </ul>
 *
 * <p>The leader sends entries to peers before its own log is synced. External input waits in bounded queues
 * ({@code BoundedInbox}) and is refused when they are full. Reports between the threads are never refused. Their number
 * is bounded, because each one responds to work that was dispatched.
 */
@NullMarked
package dev.quoin.consensus.raft.runtime;

import org.jspecify.annotations.NullMarked;
