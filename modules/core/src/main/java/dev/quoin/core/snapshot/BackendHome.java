package dev.quoin.core.snapshot;

import dev.quoin.api.storage.StorageBackend;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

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

    /** Returns an existing directory for the temporary files of sorts, or null if sorts must fit in memory. */
    default @Nullable Path scratchDirectory() {
        return null;
    }

    /** Returns the last value of {@link #setDiverged}, also after a restart. */
    default boolean isDiverged() {
        return false;
    }

    /** Records whether the initial corruption check has failed. */
    default void setDiverged(boolean isDiverged) {}

    /** An empty backend that is being filled. */
    interface Staged {
        StorageBackend backend();

        /** Opens the staged directory again, after a file import has closed the backend and replaced its files. */
        default void reopen() throws IOException {
            throw new IOException("this member cannot open received files");
        }

        /**
         * Returns a scratch file that may be used while the staged backend is being filled. A leftover scratch file is
         * removed at the next start.
         */
        default Path scratch() {
            return Path.of("snapshot.scratch");
        }

        /**
         * Promotes the staged backend atomically and durably, so that {@link BackendHome#open} opens it from now on.
         * The old and the new backend both stay open. The old backend's files are removed by
         * {@link BackendHome#forget}, or at the next start.
         */
        void promote();

        /** Closes the staged backend and removes its files. */
        void discard();
    }
}
