package dev.quoin.api.consensus;

import java.util.List;
import java.util.Optional;

/**
 * The state that the log is applied to.
 *
 * <p>Thread: the engine calls the methods on its apply thread, which is a single agent. There are two exceptions.
 * First, the engine may call {@link #appliedIndex} and {@link #membership} as early as {@link ConsensusProvider#open},
 * before it applies anything. Second, these methods document their own threading rules: {@link #leaderChanged},
 * {@link #appended}, {@link #progress}, {@link #chooseSuccessor}, {@link #restoreId}, {@link #stagesSnapshots},
 * {@link #contextForEtcd} and {@link #commandForEtcd}.
 *
 * <p>Blocks: every method may, except {@link #leaderChanged}. While a method blocks, the engine applies nothing.
 *
 * <p>Errors: if a method throws, the process terminates, because the engine does not know which entries were applied.
 * {@link SnapshotSink} documents its own error handling.
 */
public interface StateMachine {
    /**
     * Returns the index of the last entry that the state reflects after the last shutdown or crash. The state also
     * reflects all earlier entries. The engine starts applying at the next entry, so that each entry takes effect once.
     */
    long appliedIndex();

    /** Returns the configuration at {@link #appliedIndex}. */
    Membership membership();

    /**
     * Returns the ID of the restore from which the state descends, or 0 if there was none or it is unknown. Two states
     * with different IDs other than 0 may hold different data at the same index, so they must not share a log.
     *
     * <p>Thread: any. Blocks: briefly.
     */
    default long restoreId() {
        return 0;
    }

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
     * Returns the means to apply entries that are not yet durable in the local log, if this state machine supports
     * that.
     *
     * <p>Thread: any. Blocks: no.
     */
    default Optional<AheadOfLog> aheadOfLog() {
        return Optional.empty();
    }

    /**
     * Returns the means to store notes with the state, if this state machine supports that.
     *
     * <p>Thread: any. Blocks: no.
     */
    default Optional<EngineNotes> notes() {
        return Optional.empty();
    }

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
     * Chooses the voter to which this member should transfer leadership, after the engine has decided to give it up. If
     * that voter does not take over, the engine offers the other candidates before it offers the same one again.
     *
     * <p>Thread: any. Blocks: no, even while the disk or {@link #apply} hangs.
     *
     * @param candidates the IDs of the other voters that can take over, in the engine's order of preference; not empty
     * @return one of the candidates. The engine treats any other value as the first candidate.
     */
    default long chooseSuccessor(List<Long> candidates) {
        return candidates.getFirst();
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
     * Applies the configuration that ends a joint change. The entry that ends a joint change carries no
     * {@link MemberChange}. The state machine stores this configuration like any other. An engine without joint changes
     * never calls this method.
     */
    void applyMembership(long index, long term, Membership after);

    /**
     * Returns the context of a membership change in the format that etcd members expect. The log may hold the context
     * in another format, which would crash an etcd member.
     *
     * <p>Thread: any. Blocks: no.
     */
    default byte[] contextForEtcd(MemberChange change) {
        return change.context();
    }

    /**
     * Returns a command in the format that an etcd member expects. Without this conversion, a command written by an
     * older etcd version could crash a member that runs a newer version.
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
     * Opens a snapshot of the state after the last applied entry. Another thread reads the snapshot while the apply
     * thread continues to apply entries.
     */
    SnapshotSource openSnapshot();

    /**
     * Starts replacing the state with another member's snapshot. The engine applies nothing until the sink is committed
     * or aborted.
     */
    SnapshotSink beginInstall(SnapshotMeta meta);

    /**
     * Returns true if the state machine can stage a snapshot, that is, store an incoming snapshot alongside the current
     * state while it keeps applying entries. If so, the engine does not need to store its own copy of the snapshot.
     *
     * <p>With staging, the engine may use any thread to call {@link #beginInstall} and all sink methods except
     * {@link SnapshotSink#commit}. Only one sink is open at a time. If one of these calls throws, the engine rejects
     * the snapshot but does not terminate the process.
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

    /**
     * Previews a command that has entered this member's log, and may or may not be committed later. The state machine
     * can then tell which reads need not wait for {@link #apply}. An engine need not call this method. If it does, a
     * leader must call it for every command of its term, before any member can apply that command.
     *
     * <p>Thread: any one thread of the engine. Blocks: it must not.
     *
     * @param command the bytes, which may be empty and must not be modified
     */
    default void appended(long index, byte[] command) {}
}
