package dev.quoin.consensus.raft.algorithm.message;

import org.jspecify.annotations.Nullable;

/**
 * Reports that a {@link StorageAppend} and all earlier ones are durable.
 *
 * @param to the member
 * @param term the member's term when it issued the request. Entries are marked stable only if the term is unchanged,
 *     because a later request may otherwise be about to overwrite them
 * @param index the last unstable index at that time, or 0 for none
 * @param entryTerm the term of that entry
 * @param snapshot the snapshot that was installed, if any
 */
public record StorageAppended(
        long to,
        long term,
        long index,
        long entryTerm,
        @Nullable Snapshot snapshot) implements StorageResponse {
    @Override
    public long from() {
        return LOG_THREAD;
    }

    @Override
    public MessageType type() {
        return MessageType.STORAGE_APPENDED;
    }
}
