package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.consensus.raft.algorithm.message.ConfState;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The algorithm's read-only view of the durable log. The member's thread reads through this interface while the log
 * thread appends and compacts, so implementations must be thread-safe. Calls must be cheap and must not wait for the
 * disk.
 *
 * <p>Entries are read back soon after they are appended, to be applied and sent to followers. Implementations therefore
 * cache the tail of the log and return the same entry objects that were appended.
 *
 * <p>A write must be visible through this interface by the time its {@code StorageAppended} is delivered. Until then,
 * the member reads the written data from its own memory.
 */
public interface Storage {
    /** The result of {@link #term} for an unknown index. */
    long UNKNOWN_TERM = -1;

    /**
     * Returns the hard state that was stored when the member last stopped, or {@link HardState#EMPTY} for a new member.
     * Called once.
     */
    HardState initialHardState();

    /** Returns the configuration that was active at the member's initial applied index. Called once. */
    ConfState initialConfState();

    /** Returns the lowest index that {@link #entries} can return: the last snapshot's index plus 1. */
    long firstIndex();

    /** Returns the highest index in the log; {@code firstIndex() - 1} when it is empty. */
    long lastIndex();

    /**
     * Returns the term at an index from {@code firstIndex() - 1} to {@code lastIndex()}, or {@link #UNKNOWN_TERM} for
     * any other index. Never accesses the disk.
     */
    long term(long index);

    /**
     * Returns the entries in {@code [from, to)}.
     *
     * @param maxBytes limit on the total encoded size of the entries; the first entry is returned even if it is larger
     * @return the entries, in order and without gaps; neither the list nor the entries change afterwards. The result is
     *     null if the entry at {@code from} has been compacted. The result is empty if that entry must first be read
     *     from disk. In that case, the owner of the storage calls {@code RaftNode.entriesLoaded} once a retry will
     *     succeed
     */
    @Nullable
    List<Entry> entries(long from, long to, long maxBytes);

    /** Returns true if an entry in {@code [from, to)} is a membership change. */
    default boolean hasConfChange(long from, long to) {
        List<Entry> found = entries(from, to, Long.MAX_VALUE);
        return found == null || found.stream().anyMatch(entry -> entry.type().changesMembership());
    }

    /**
     * Returns a snapshot to send to a follower, or null if none is available now. The snapshot's index is at least
     * {@code firstIndex() - 1}.
     */
    @Nullable
    Snapshot snapshot();
}
