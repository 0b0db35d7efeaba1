package dev.quoin.core.snapshot;

import dev.quoin.api.storage.StorageBackend;
import java.nio.file.Path;

/**
 * The location of a node's storage backend, with space to stage a replacement. Implemented by the owner of the data
 * directory.
 */
public interface BackendHome {
    /** Opens the current backend. Called once. */
    StorageBackend open();

    /** Opens an empty backend next to the current one, and removes the leftovers of an earlier attempt. */
    Staged stage();

    /** Removes the files of a replaced and closed backend. Does nothing if there are no files. */
    default void forget(StorageBackend replaced) {}

    /** Releases part of the reserved disk space after a write failed on a full volume. Thread-safe. */
    default void releaseReservedSpace() {}

    /** Reserves disk space after a successful write, if none is reserved and enough is free. Thread-safe. */
    default void reserveSpace() {}

    /** An empty backend that is being filled. */
    interface Staged {
        StorageBackend backend();

        /** Returns a scratch file for use while the backend is filled. Leftovers are removed at the next start. */
        default Path scratch() {
            return Path.of("snapshot.scratch");
        }

        /**
         * Atomically and durably makes this the backend that {@link BackendHome#open} finds. Both backends stay open.
         * The old one's files are removed by {@link BackendHome#forget}, or at the next start.
         */
        void promote();

        /** Closes it and removes its files. */
        void discard();
    }
}
