package dev.quoin.api.consensus;

import java.util.Iterator;

/**
 * The initial contents of a log for a member whose state was imported from a backup or from another program's data.
 *
 * @param state the log position of the state machine's existing state; the log starts after it. Index 0 means no state.
 * @param term the latest term that the member has seen
 * @param vote the member that it voted for in that term, or 0
 * @param commit the highest index known to be committed, at least that of the state
 * @param entries the entries after the state, in the order in which they were logged. An entry whose index is not above
 *     the previous one overwrites all entries from its index on.
 */
public record LogSeed(SnapshotMeta state, long term, long vote, long commit, Iterator<LoggedEntry> entries) {}
