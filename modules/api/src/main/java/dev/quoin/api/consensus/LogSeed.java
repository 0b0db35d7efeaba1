package dev.quoin.api.consensus;

import java.util.Iterator;

/**
 * The initial contents of a log for a member whose state was imported from a backup or from another program's data.
 *
 * @param state the log position of the imported state. The log starts after this position. An index of 0 means that
 *     there is no state.
 * @param term the latest term that the member has seen
 * @param vote the ID of the candidate that the member voted for in {@code term}, or 0
 * @param commit the highest index known to be committed; at least the index of {@code state}
 * @param entries the entries that follow {@code state}, in the order in which they were logged. The indexes may repeat
 *     or go backward. An entry replaces every earlier entry that has the same or a higher index.
 */
public record LogSeed(SnapshotMeta state, long term, long vote, long commit, Iterator<LoggedEntry> entries) {}
