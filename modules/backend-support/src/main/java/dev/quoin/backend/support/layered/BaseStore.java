package dev.quoin.backend.support.layered;

import java.nio.file.Path;

/**
 * The storage engine below the memtable. It reports errors as {@link dev.quoin.api.storage.StorageException}. Calls to
 * {@link #apply}, {@link #checkpoint} and {@link #close} never overlap. Any thread may open and use views concurrently
 * with them, but each view is used by one thread at a time.
 */
public interface BaseStore extends AutoCloseable {
    /** Returns the index of the last applied transaction, or 0 if there is none. */
    long appliedIndex();

    /**
     * Opens a view of the state after the last apply that completed before this call. The view shows that state until
     * it is closed. Only an apply that is in progress while the view is being opened may be partly visible.
     */
    BaseView openView();

    /** Like {@link #openView}, but for the single writer, which readers must not block, regardless of their number. */
    default BaseView openWriterView() {
        return openView();
    }

    /**
     * Applies all writes and the index in one transaction that is durable on return. If it fails because the disk is
     * full (kind FULL), the previous state remains, and a later call may apply the same writes again.
     */
    void apply(Memtable writes, long appliedIndex);

    /** Returns the size of the files, in bytes. */
    long diskBytes();

    /** Returns the bytes of the files that hold records. The value may be an estimate. */
    long inUseBytes();

    /** Returns the value for {@link dev.quoin.api.storage.StorageBackend#room}. */
    default long room() {
        return Long.MAX_VALUE;
    }

    /** Returns the off-heap memory that the engine owns, in bytes. */
    long memoryBytes();

    /** Copies the current state to a new directory, if the backend declares that capability. */
    void checkpoint(Path target);

    /**
     * Returns space to the file system, if the backend declares that capability. It may run concurrently with an apply.
     */
    default void reclaim() {
        throw new UnsupportedOperationException("this backend cannot reclaim space while it is open");
    }

    /** Closes the engine. All views are already closed. */
    @Override
    void close();
}
