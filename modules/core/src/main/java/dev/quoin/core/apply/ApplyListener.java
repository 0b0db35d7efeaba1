package dev.quoin.core.apply;

import dev.quoin.api.consensus.MemberChange;
import dev.quoin.core.store.RevisionEvents;
import java.util.List;

/** Hears what the state machine has done. Must not block. */
public interface ApplyListener {
    /**
     * A batch is in the store, before its requests are answered; by the apply thread.
     *
     * @param revisions that it made, perhaps none
     */
    void committed(List<RevisionEvents> revisions);

    /**
     * The store holds the log up to this index, and the other methods have told of it. The last requests are not
     * answered yet. By the apply thread, whenever the state machine reaches another index.
     */
    void applied(long index);

    /** The apply thread has begun a request that may take long. It ends with the next {@link #committed}. */
    void applyingLargeRequest();

    /** A membership change was applied; by the apply thread. */
    void memberChanged(MemberChange change);

    /** A snapshot has taken the place of the state; by the apply thread. */
    void stateReplaced();

    /** This member now knows of this leader in this term, 0 for none; by one thread at a time, in order. */
    void leaderChanged(long term, long leaderId);
}
