package dev.quoin.api.consensus;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;

/**
 * One member's interface to an ordered, replicated log of commands.
 *
 * <p>Thread: any thread may call any method. Callbacks run on a thread of the engine, or on the caller's before the
 * method returns. A callback may call the methods of this interface again, except {@link #start} and {@link #close}.
 *
 * <p>Blocks: only {@link #start} and {@link #close} do. A callback must not block.
 *
 * <p>The contract does not specify how entries are ordered. Members may elect a leader or append to an external log.
 * Indexes increase strictly, but may have gaps.
 */
public interface ConsensusNode extends AutoCloseable {
    /**
     * Starts the engine's threads and the peer transport, replays the entries that the state machine has not applied,
     * and begins participating in the cluster. Called once.
     *
     * <p>Blocks: until the peer transport is listening. Replay continues afterwards.
     *
     * @throws dev.quoin.api.transport.TransportException naming the URL that the peer transport could not bind
     */
    void start();

    /**
     * Proposes a command. A return value of true means only that the command was accepted, not that it will commit. The
     * proposer recognizes its command when it is applied, by an ID in the command that only the proposer knows, and
     * enforces its own deadline. A command may be lost silently, for example on a leader change. It is never applied
     * twice for one call.
     *
     * <p>Blocks: no.
     *
     * @param command the bytes; not copied, so the caller must not modify them afterwards
     * @param priority determines which commands an overloaded engine rejects first
     * @param onDropped called at most once, when it is certain that the command will never be applied
     * @return false if the engine's queue is full; the command was then not accepted and {@code onDropped} is not
     *     called
     */
    boolean propose(byte[] command, Priority priority, DropListener onDropped);

    /**
     * Requests a barrier after which a local read is linearizable: everything that was acknowledged on any member
     * before this call has been applied on this one. Concurrent calls SHOULD share one round.
     *
     * <p>Blocks: no.
     *
     * @param done receives an index that has been applied here and covers all writes acknowledged before; fails with
     *     {@code NO_LEADER}, {@code LEADER_CHANGED} or {@code TIMEOUT} if there is no quorum for a long time, with
     *     {@code OVERLOADED} if too many calls are pending, and with {@code STOPPED} after shutdown
     */
    void readBarrier(Completion<Long> done);

    /**
     * Requests the index that the state machine must have applied before a local read is linearizable. Unlike
     * {@link #readBarrier}, this leaves waiting for the state machine to the caller. A read can therefore start without
     * the engine's threads once its index is applied, and a leader that is busy applying can still renew leases.
     *
     * <p>Blocks: no.
     *
     * @param done receives the index once a quorum has confirmed, after this call, the leader that this member knows; 0
     *     if there is nothing to wait for. The engine delivers the entry at that index to the state machine, or a
     *     snapshot that covers it. Apart from 0, indexes never decrease from one call to a later one. Failures are the
     *     same as for a barrier.
     */
    default void readIndex(Completion<Long> done) {
        readBarrier(new Completion<>() {
            @Override
            public void done(Long index) {
                done.done(0L);
            }

            @Override
            public void failed(ClusterException cause) {
                done.failed(cause);
            }
        });
    }

    /**
     * Returns true only if a barrier would complete at once, for example because this member is the only voter. A read
     * that begins now is then linearizable without a quorum round trip.
     *
     * <p>Blocks: no. It costs a few memory reads.
     */
    boolean isReadSafeNow();

    /**
     * Changes the membership. Only the engine's deadline applies: if the outcome is not known within a few seconds, it
     * fails with {@code TIMEOUT}, and may still take effect.
     *
     * <p>Blocks: no.
     *
     * @param done receives the new configuration once the change has been applied here; fails with {@code REJECTED} and
     *     the state machine's message if the state machine vetoed it, with {@code CHANGE_PENDING} while another change
     *     is in progress, and with {@code UNSUPPORTED} without {@link ConsensusCapability#MEMBER_CHANGES}
     */
    void change(MemberChange change, Completion<Membership> done);

    /**
     * Transfers leadership to a voter.
     *
     * <p>Blocks: no.
     *
     * @param done is called once that member is the leader; fails with {@code BAD_TRANSFEREE} if it is not a voter or
     *     does not take over within an election timeout (this member then remains the leader), and with
     *     {@code UNSUPPORTED} without {@link ConsensusCapability#LEADER_TRANSFER}
     */
    void transferLeader(long memberId, Completion<Void> done);

    /**
     * Returns a consistent snapshot of this member's current status.
     *
     * <p>Blocks: no.
     */
    ConsensusStatus status();

    /**
     * Allows the engine to discard entries up to an index, because the state machine has made their effects durable.
     * The engine may retain any number of them for slow members. A smaller index than before has no effect.
     *
     * <p>Blocks: no.
     */
    void compact(long upTo);

    /**
     * Returns approximately how many more bytes of commands fit on the log's volume. Some space is reserved for
     * operations that free space. At 0, a node rejects commands that add data.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     *
     * @return {@link Long#MAX_VALUE} if the free space is unknown or the log is stored externally
     */
    default long room() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns true if writes require a majority of the members to be running. If so, a node rejects membership changes
     * that could lose the quorum.
     *
     * <p>Blocks: no.
     *
     * @return false if an external service stores the log and each member writes to it independently
     */
    default boolean needsQuorum() {
        return true;
    }

    /**
     * Returns a one-line description of the problem that keeps this member from participating. The health endpoints
     * show it to the operator.
     *
     * <p>Blocks: no.
     *
     * @return an empty string if the member is healthy or the engine does not report problems
     */
    default String trouble() {
        return "";
    }

    /**
     * Stops participating, closes the peer transport, stops the threads and closes the log. Pending calls fail with
     * {@code STOPPED}. Further calls have no effect.
     *
     * <p>Thread: any but the engine's own.
     *
     * <p>Blocks: until the threads have finished their current work.
     *
     * <p>Durability: everything that was acknowledged is already durable.
     */
    @Override
    void close();

    /** Receives notifications about a proposed command before it is applied. */
    @FunctionalInterface
    interface DropListener {
        /**
         * Called when it is certain that the command will never be applied. Must not block.
         *
         * @param reason {@code NO_LEADER}, {@code LEADER_CHANGED}, {@code OVERLOADED} or {@code STOPPED}
         */
        void dropped(ClusterException.Reason reason);

        /**
         * Called when the command leaves the engine's queue for the log. Tracing uses this to measure queueing time; an
         * engine without a queue need not call it. Must not block.
         */
        default void begun() {}
    }
}
