package dev.quoin.api.consensus;

import java.util.List;

/**
 * The state that the log is applied to.
 *
 * <p>Thread: one agent of the engine, the apply thread, calls all methods but seven. The engine calls
 * {@link #appliedIndex} and {@link #membership} from {@link ConsensusProvider#open} on, before it applies anything;
 * {@link #leaderChanged}, {@link #progress}, {@link #stagesSnapshots}, {@link #contextForEtcd} and
 * {@link #commandForEtcd} have rules of their own.
 *
 * <p>Blocks: every method may, except {@link #leaderChanged}; the engine applies nothing meanwhile.
 *
 * <p>Errors: a method that throws terminates the process, because the engine does not know which entries were applied.
 * {@link SnapshotSink} has errors of its own.
 */
public interface StateMachine {
    /**
     * Returns the index up to which all effects survived the last stop. The engine applies from the next entry on, so
     * that each entry takes effect once.
     */
    long appliedIndex();

    /** Returns the configuration at {@link #appliedIndex}. */
    Membership membership();

    /**
     * Applies committed entries.
     *
     * <p>Durability: none on return. The log keeps the entries until {@link ConsensusNode#compact}.
     *
     * @param entries at least one, in index order. Indexes may have gaps, but none repeats during the lifetime of a
     *     state machine.
     */
    void apply(List<Entry> entries);

    /**
     * Returns a counter that rises while a long call of {@link #apply} makes progress. The engine compares successive
     * values to tell a busy state machine from a stalled one, and may move leadership away from a stalled one. A state
     * machine whose calls are always short can keep the default.
     *
     * <p>Thread: any. Blocks: no.
     */
    default long progress() {
        return 0;
    }

    /**
     * Applies a membership change, or vetoes it. The decision must depend only on the state at this index, so that all
     * members decide alike.
     *
     * @param after the configuration that the change leads to
     * @return empty if the change was applied; otherwise one line that says why it was vetoed. The entry counts as
     *     applied either way.
     */
    String applyChange(long index, long term, MemberChange change, Membership after);

    /**
     * Applies the configuration that ends a joint change, which has no member change of its own. It is stored like any
     * other configuration. An engine without joint changes never calls this.
     */
    void applyMembership(long index, long term, Membership after);

    /**
     * Returns the context of a change in the format that etcd members expect. The log may hold it in another format,
     * which would crash them.
     *
     * <p>Thread: any. Blocks: no.
     */
    default byte[] contextForEtcd(MemberChange change) {
        return change.context();
    }

    /**
     * Returns a command in the format that an etcd member expects. A command written by an older etcd version could
     * otherwise crash a newer one.
     *
     * <p>Thread: any. Blocks: no.
     *
     * @param member the ID of the etcd member that receives the command
     * @return the same array if no conversion is needed
     */
    default byte[] commandForEtcd(byte[] command, long member) {
        return command;
    }

    /**
     * Opens a snapshot of the state after the last applied entry. Another thread reads it while this one continues to
     * apply entries.
     */
    SnapshotSource openSnapshot();

    /**
     * Starts replacing the state with another member's snapshot. The engine applies nothing until the sink is committed
     * or aborted.
     */
    SnapshotSink beginInstall(SnapshotMeta meta);

    /**
     * Returns true if a sink can be filled alongside the current state while entries are applied. The engine may then
     * call {@link #beginInstall} and all methods of the sink but {@link SnapshotSink#commit} on any thread, for one
     * sink at a time, and needs no copy of the snapshot. An exception from these calls only rejects the snapshot.
     *
     * <p>Thread: any. Blocks: no.
     */
    default boolean stagesSnapshots() {
        return false;
    }

    /**
     * Called when the leader known to this member changes or is lost.
     *
     * <p>Thread: any one thread of the engine. Calls arrive in the order of the changes, but are not ordered with
     * {@link #apply}.
     *
     * <p>Blocks: it must not.
     *
     * <p>A term has at most one leader. Besides its role in the log, the leader expires leases and runs corruption
     * checks. An engine without elections must still designate one member for these duties, by any means.
     *
     * @param term the current term; if there is a leader, its term
     * @param leaderId the leader's ID, or 0 if there is none
     */
    void leaderChanged(long term, long leaderId);
}
