package dev.quoin.core.store;

/** Observes the deletions of keys, including those of a large request, whose events are not kept in memory. */
@FunctionalInterface
public interface DeletionListener {
    /** Reports a deletion before it is committed. Called on the apply thread, in the order of the revisions. */
    void deleted(byte[] key, long revision, long createRevision, long lease);
}
