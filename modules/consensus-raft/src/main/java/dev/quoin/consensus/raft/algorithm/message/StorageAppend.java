package dev.quoin.consensus.raft.algorithm.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the log thread. The thread must perform these steps strictly in order: write the hard state, install the
 * snapshot, append the entries, make these writes durable, and deliver the responses. Before it appends, the thread
 * truncates the log at the index of the first new entry. Several requests may share one fsync.
 *
 * @param hardState the state to persist, or null if it did not change
 * @param entries the entries to append; may be empty
 * @param snapshot the snapshot to install before any later request, or null. A request with a snapshot has no entries
 * @param mustSync whether the responses must wait for an fsync of this request's writes. Even if false, the responses
 *     wait for all earlier requests
 * @param responses the messages to deliver, in order, to this member and to other members
 */
public record StorageAppend(
        @Nullable HardState hardState,
        List<Entry> entries,
        @Nullable Snapshot snapshot,
        boolean mustSync,
        List<Message> responses) {}
