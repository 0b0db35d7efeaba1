package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The algorithm's read view of the durable log. The member's thread calls it while the log thread appends and compacts,
 * so implementations must be thread-safe. Calls must be cheap and must not wait for the disk.
 *
 * <p>Recent entries are read back soon, to apply them and to send them to followers. Implementations therefore cache
 * the tail of the log and return the same entry objects that were appended.
 *
 * <p>A write must be visible here by the time its {@code StorageAppended} is delivered. Until then the member reads it
 * from memory.
 */
public interface Storage {
    /** The result of {@link #term} for an unknown index. */
    long UNKNOWN_TERM = -1;

    /** Returns the hard state as of the last stop; {@link HardState#EMPTY} for a new member. Called once. */
    HardState initialHardState();

    /** Returns the configuration as of the applied index the member is started with. Called once. */
    ConfState initialConfState();

    /** Returns the lowest index that {@link #entries} can return: the last snapshot's index plus 1. */
    long firstIndex();

    /** Returns the highest index in the log; {@code firstIndex() - 1} when it is empty. */
    long lastIndex();

    /**
     * Returns the term of an entry from {@code firstIndex() - 1} to {@code lastIndex()}, or {@link #UNKNOWN_TERM}
     * outside. Never accesses the disk.
     */
    long term(long index);

    /**
     * Returns the entries in {@code [from, to)}.
     *
     * @param maxBytes limit on their total encoded size; the first one is returned in any case
     * @return entries in order and without gaps; neither the list nor the entries change afterwards. Null if the first
     *     one has been compacted. Empty if it must be read from disk first: the owner of the storage then calls
     *     {@code RaftNode.entriesLoaded} when a second attempt will succeed
     */
    @Nullable
    List<Entry> entries(long from, long to, long maxBytes);

    /** Returns true if an entry in {@code [from, to)} is a membership change. */
    default boolean hasConfChange(long from, long to) {
        List<Entry> found = entries(from, to, Long.MAX_VALUE);
        return found == null || found.stream().anyMatch(entry -> entry.type().changesMembership());
    }

    /**
     * Returns a snapshot for a follower with an index of at least {@code firstIndex() - 1}, or null if none is
     * available now.
     */
    @Nullable
    Snapshot snapshot();
}
