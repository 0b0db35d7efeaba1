package dev.quoin.core.apply;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.core.store.RevisionEvents;
import java.util.List;

/** Receives notifications from the state machine. Must not block. */
public interface ApplyListener {
    /**
     * Called on the apply thread after a batch is committed, and before its responses are sent.
     *
     * @param revisions the revisions that the batch created; may be empty
     */
    void committed(List<RevisionEvents> revisions);

    /**
     * Called on the apply thread whenever the applied index advances. The other callbacks for entries up to this index
     * have already run, but the last responses have not been sent yet.
     */
    void applied(long index);

    /**
     * Called when the apply thread starts to apply a large request. The next call to {@link #committed} marks the end
     * of that request.
     */
    void applyingLargeRequest();

    /** Called on the apply thread after a membership change is applied. */
    void memberChanged(MemberChange change);

    /** Returns the candidate that should lead instead of this stalled member. Called on any thread. */
    long chooseSuccessor(List<Long> candidates);

    /** Derives all state in memory from the store. Called at startup, and on the apply thread after each snapshot. */
    void load();

    /**
     * Called on the apply thread after a snapshot and its {@link #load}, or after a bump of the revision, to restart
     * the work on the former state.
     */
    void stateReplaced();

    /**
     * Called when this member learns who leads a term. {@code leaderId} is 0 if there is no leader. Calls are made one
     * at a time and in order.
     */
    void leaderChanged(long term, long leaderId);

    /** Called by one thread at a time for a command that is in the log, but may never be committed. Must not block. */
    void appended(long index, byte[] command);
}
