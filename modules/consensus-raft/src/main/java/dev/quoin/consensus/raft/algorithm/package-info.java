/**
 * The Raft algorithm, as a pure function of input and state: no clock, no thread, no I/O, no randomness of its own. One
 * {@link dev.quoin.consensus.raft.algorithm.RaftNode} is one member; a single thread owns it.
 *
 * <p><b>Driving it, with asynchronous storage writes.</b> The owner repeats:
 *
 * <ol>
 *   <li>Feed the input: {@code tick()} at a fixed interval; {@code step(message)} for peer messages and for reports of
 *       the log and apply threads; {@code propose}, {@code readIndex}, {@code transferLeader} and the like for local
 *       requests. Drain the whole inbox: all input that arrives between two rounds shares one write and one message.
 *   <li>While {@code hasReady()}: take {@code ready()}. Send its {@code messages} at once. Give {@code append} to the
 *       log thread and {@code apply} to the apply thread, each of which works strictly in order. Release the reads in
 *       {@code readStates} once their index is applied.
 * </ol>
 *
 * <p>The log thread may batch several requests into one write and one fsync. After the fsync, it delivers their
 * responses in order: those addressed to this member into its inbox, the others to their peers. The apply thread
 * delivers the response of each request; for an entry that changes the membership it has the owner call
 * {@code applyConfChange} (or skip that call to veto it) before the response is delivered. {@code advance()} is never
 * called.
 *
 * <p><b>Without asynchronous storage writes</b>, the owner takes {@code ready()}, writes hard state, snapshot and
 * entries, makes them durable if {@code mustSync}, sends the messages, applies the committed entries, and calls
 * {@code advance()}.
 *
 * <p>Internally, {@code RaftNode} passes messages and ticks to {@code Dispatcher}, which checks the term and calls
 * {@code Elections}, {@code LeaderReplication}, {@code FollowerReplication}, {@code Reads} or {@code Memberships}. They
 * share one {@code RaftState}, and {@code ReadyAssembly} collects their output.
 *
 * <p>The design follows etcd-io/raft. docs/internals/raft.md lists the invariants and the deliberate differences.
 */
@NullMarked
package dev.quoin.consensus.raft.algorithm;

import org.jspecify.annotations.NullMarked;
