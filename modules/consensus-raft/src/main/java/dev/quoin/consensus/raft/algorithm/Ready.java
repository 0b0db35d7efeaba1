package dev.quoin.consensus.raft.algorithm;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.HardState;
import dev.quoin.consensus.raft.algorithm.message.PeerMessage;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.message.StorageAppend;
import dev.quoin.consensus.raft.algorithm.message.StorageApply;
import dev.quoin.consensus.raft.algorithm.read.ReadState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of work for the caller. Each batch is returned only once. With asynchronous storage writes, the caller
 * handles only {@code softState}, {@code readStates}, {@code messages}, {@code append} and {@code apply}. With
 * synchronous writes, {@code append} and {@code apply} are null, and the caller must send the messages after it has
 * written everything else.
 *
 * @param softState the new soft state, or null if unchanged
 * @param hardState the new hard state, or null if unchanged
 * @param readStates reads that can proceed once their index is applied
 * @param entries entries to append to the log
 * @param snapshot a snapshot that must be installed before the entries of any later {@code Ready}, or null
 * @param committedEntries entries to apply, in order
 * @param messages messages for other members. With asynchronous storage writes, all of these messages can be sent
 *     immediately. A message that must wait for a write is in the {@code responses} of {@code append} instead
 * @param mustSync whether the hard state and entries must be durable before the messages are sent; false if only the
 *     commit index advanced
 * @param append work for the log thread; only with asynchronous storage writes
 * @param apply work for the apply thread; only with asynchronous storage writes
 */
public record Ready(
        @Nullable SoftState softState,
        @Nullable HardState hardState,
        List<ReadState> readStates,
        List<Entry> entries,
        @Nullable Snapshot snapshot,
        List<Entry> committedEntries,
        List<PeerMessage> messages,
        boolean mustSync,
        @Nullable StorageAppend append,
        @Nullable StorageApply apply) {}
