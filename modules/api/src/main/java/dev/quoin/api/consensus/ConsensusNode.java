package dev.quoin.api.consensus;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.util.Optional;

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
     * Proposes a command. A return value of true means only that the command was accepted, not that it will commit. To
     * learn the outcome, the proposer puts an ID that only it knows into the command, and looks for that ID in the
     * applied commands. The proposer enforces its own deadline, because a command may be lost silently, for example on
     * a leader change. One call never causes a command to be applied twice.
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
     * Requests a barrier after which a local read is linearizable. The barrier covers every write that any member
     * acknowledged before this call. When the barrier completes, this member has applied all of those writes.
     * Concurrent calls SHOULD share one quorum round trip.
     *
     * <p>Blocks: no.
     *
     * @param done receives an index that this member has applied. The index covers all writes that were acknowledged
     *     before this call. If there is no quorum for a long time, the call fails with {@code NO_LEADER},
     *     {@code LEADER_CHANGED} or {@code TIMEOUT}. It fails with {@code OVERLOADED} if too many calls are pending,
     *     and with {@code STOPPED} after shutdown.
     */
    void readBarrier(Completion<Long> done);

    /**
     * Requests a read index. A local read is linearizable once the state machine has applied that index.
     *
     * <p>{@link #readBarrier} waits for the state machine, but this method leaves the waiting to the caller. A read can
     * therefore start as soon as its index is applied, without involving the engine's threads. Also, a leader can renew
     * leases even while it is busy applying entries.
     *
     * <p>Blocks: no.
     *
     * @param done receives the index, or 0 if there is nothing to wait for. Before the engine calls {@code done}, a
     *     quorum must confirm that this member's current leader is still the leader. The confirmation must happen after
     *     this call. The state machine will receive either the entry at the index or a snapshot that covers that entry.
     *     A later call never receives a lower index than an earlier call, unless it receives 0. The call fails in the
     *     same ways as {@link #readBarrier}.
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
     * Changes the membership. The caller cannot set a deadline. If the outcome is not known within a few seconds, the
     * engine fails the call with {@code TIMEOUT}, but the change may still take effect.
     *
     * <p>Blocks: no.
     *
     * @param done receives the new configuration once this member has applied the change; fails with {@code REJECTED}
     *     and the state machine's message if the state machine vetoed the change, with {@code CHANGE_PENDING} while
     *     another change is in progress, and with {@code UNSUPPORTED} if the engine lacks
     *     {@link ConsensusCapability#MEMBER_CHANGES}
     */
    void change(MemberChange change, Completion<Membership> done);

    /**
     * Transfers leadership to a voter.
     *
     * <p>Blocks: no.
     *
     * @param done is called once the target member is the leader; fails with {@code BAD_TRANSFEREE} if the target is
     *     not a voter or does not take over within an election timeout (this member then remains the leader), and with
     *     {@code UNSUPPORTED} if the engine lacks {@link ConsensusCapability#LEADER_TRANSFER}
     */
    void transferLeader(long memberId, Completion<Void> done);

    /**
     * Returns a consistent snapshot of this member's current status.
     *
     * <p>Blocks: no.
     */
    ConsensusStatus status();

    /**
     * Returns the extent of this member's own log. Peers remember its durable index, and refuse a later process of this
     * member whose log is shorter. An engine returns a value either always, also before {@link #start}, or never.
     *
     * <p>Blocks: no.
     *
     * @return empty if members keep no log of their own, or may safely lose its end
     */
    default Optional<LogExtent> logExtent() {
        return Optional.empty();
    }

    /**
     * Replaces the limit on this member's part in elections. The limit applies to every message that the engine
     * receives after this call. While its log is below the limit, the member also takes no commit index that rests on
     * an earlier acknowledgment. May be called before {@link #start}. The limit is not stored.
     *
     * <p>Blocks: no.
     *
     * @return false if the engine supports neither this method nor {@link #readmit}. A rolled-back member then exits
     */
    default boolean limitElections(ElectionLimit limit) {
        return false;
    }

    /**
     * Prepares this leader for the return of a rolled-back member, which sends nothing meanwhile. The leader commits an
     * entry that it appends after this call, and then forgets what the member has acknowledged.
     *
     * <p>Blocks: no.
     *
     * @param done receives the index and the term of that entry as the limit under which the member may return; fails
     *     with {@code LEADER_CHANGED} unless this member leads from the call until then
     */
    default void readmit(long memberId, Completion<ElectionLimit> done) {
        done.failed(new ClusterException(ClusterException.Reason.UNSUPPORTED, "this engine readmits no member"));
    }

    /**
     * Returns true if this member's log holds a membership change beyond its commit index. Other members may have
     * committed that change, and may have formed quorums that this member's configuration does not allow.
     *
     * <p>Blocks: no.
     */
    default boolean hasUncommittedChange() {
        return false;
    }

    /**
     * Allows the engine to discard entries up to an index, because the state machine has made their effects durable.
     * The engine may retain any number of those entries for slow members. A call has no effect if an earlier call
     * passed a higher index.
     *
     * <p>Blocks: no.
     */
    void compact(long upTo);

    /**
     * Returns the approximate number of bytes that are still free for commands on the log's volume. Some space is
     * reserved for operations that free space, and is not included in the result. If the result is 0, the node rejects
     * commands that add data.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     *
     * @return {@link Long#MAX_VALUE} if the free space is unknown or the log is stored externally
     */
    default long room() {
        return Long.MAX_VALUE;
    }

    /**
     * Reports the format level that all Quoin members of the cluster support. Level 0 is that of the first release, and
     * each release that adds a format raises it. An engine SHOULD NOT write a format before its level is reported, so
     * that an operator can abandon a rolling upgrade. The node calls this method repeatedly after {@link #start}, and a
     * later level may be lower.
     *
     * <p>Blocks: no.
     */
    default void allowFormats(int level) {}

    /**
     * Returns true if this member refuses its log, or has not yet matched it with its state. That state may then differ
     * from the cluster's, so the node keeps it out of its peers' corruption checks.
     *
     * <p>Blocks: no.
     */
    default boolean isDetached() {
        return false;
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
     * Returns true if the engine calls {@link DropListener#sent} for every command that leaves its queue. Otherwise,
     * the requests that are pending at a leader change fail with an unknown outcome.
     *
     * <p>Blocks: no.
     */
    default boolean reportsTerms() {
        return false;
    }

    /**
     * Returns true if this member has reached neither a leader nor a majority for longer than an election timeout. The
     * node then asks its clients to prefer other members. An election among connected members is not isolation.
     *
     * <p>Blocks: no. It costs a few memory reads.
     */
    default boolean isIsolated() {
        return false;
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

        /**
         * Called at most once, when the command is handed to the leader of a term. The call precedes the delivery of
         * the command, of any entry of a later term, and of any snapshot that could contain the command. Must not
         * block.
         *
         * <p>An engine that later finds the command in the log, but skips it because its term has ended, may also call
         * {@link #dropped}. For such an engine, this call may race with the first entry of the next term.
         *
         * @param bound true if the command can be committed only as an entry of this term. A proposer that applies an
         *     entry of a later term, and has met neither the command nor a snapshot, may then propose the command
         *     again.
         * @see ConsensusNode#reportsTerms
         */
        default void sent(long term, boolean bound) {}

        /**
         * Returns true if the command's request was canceled or has timed out. An engine SHOULD NOT send such a command
         * to another member, for the first time or again, because it could overwrite its client's next write. Must not
         * block.
         */
        default boolean isAbandoned() {
            return false;
        }

        /**
         * Returns true if the command's request is still pending, and would be proposed again after the term of
         * {@link #sent} has ended. An engine that may have lost the command MAY end that term, so that the request need
         * not time out. Must not block.
         */
        default boolean wouldRepeat() {
            return false;
        }
    }
}
