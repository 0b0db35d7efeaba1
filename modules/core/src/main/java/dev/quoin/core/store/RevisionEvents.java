package dev.quoin.core.store;

import java.util.List;

/**
 * The events of one revision, in order.
 *
 * @param revision the revision
 * @param events the events; empty if the revision is large
 * @param isLarge true if the events do not fit in memory, and must be read through {@link RevisionChanges}
 */
public record RevisionEvents(long revision, List<Event> events, boolean isLarge) {
    /** Creates a revision whose events are in memory. */
    public RevisionEvents(long revision, List<Event> events) {
        this(revision, events, false);
    }

    /** Returns a placeholder for a revision whose events do not fit in memory. */
    public static RevisionEvents large(long revision) {
        return new RevisionEvents(revision, List.of(), true);
    }
}
