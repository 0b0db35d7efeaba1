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

    /** The apply thread has begun a request that may take long. It ends with the next {@link #committed}. */
    void applyingLargeRequest();

    /** Called on the apply thread after a membership change is applied. */
    void memberChanged(MemberChange change);

    /** Called on the apply thread after a snapshot has replaced the state. */
    void stateReplaced();

    /**
     * Called when this member learns the leader of a term, which is 0 if there is none. Calls are serial and ordered.
     */
    void leaderChanged(long term, long leaderId);
}
