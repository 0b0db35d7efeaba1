package dev.quoin.consensus.raft.algorithm.message;

import org.jspecify.annotations.Nullable;

/**
 * Reports that a {@link StorageAppend} and all earlier ones are durable.
 *
 * @param to the member
 * @param term the member's term when it issued the request. The member marks the entries as stable only if it is still
 *     in this term. If the term has changed, a later request may be about to overwrite them
 * @param index the index of the last unstable entry when the request was issued, or 0 if there was none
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
