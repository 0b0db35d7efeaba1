package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Work for the log thread, to be done strictly in order: write the hard state, install the snapshot, append the entries
 * (truncating the log at the first one's index), make it durable, then deliver the responses. Several requests may
 * share one fsync.
 *
 * @param hardState the state to persist, or null if it did not change
 * @param entries to append; may be empty
 * @param snapshot to install before later work, or null; if present, there are no entries
 * @param mustSync whether the responses have to wait for an fsync of this work. If not, they still wait for all earlier
 *     work
 * @param responses for this member and for others, in order
 */
public record StorageAppend(
        @Nullable HardState hardState,
        List<Entry> entries,
        @Nullable Snapshot snapshot,
        boolean mustSync,
        List<Message> responses) {}
