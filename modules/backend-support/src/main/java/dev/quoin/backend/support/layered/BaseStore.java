package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.StorageBackend;
import java.nio.file.Path;

/**
 * The storage engine below the memtable. It reports errors as {@link dev.quoin.api.storage.StorageException}. Calls to
 * {@link #apply}, {@link #checkpoint} and {@link #close} never overlap each other. Any thread may open and use views
 * while one of those calls is running. Each view is used by one thread at a time.
 */
public interface BaseStore extends AutoCloseable {
    /** Returns the index of the last applied transaction, or 0 if there is none. */
    long appliedIndex();

    /**
     * Opens a view of the state after the last completed call to {@link #apply}. The view shows that state until the
     * view is closed. There is one exception: if an {@code apply} call is running when the view is opened, the view may
     * show some of that call's writes.
     */
    BaseView openView();

    /**
     * Opens a view for the single writer. This method behaves like {@link #openView}, except that it must never be
     * blocked by readers, no matter how many views they have open.
     */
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

    /** Returns the number of bytes that records occupy in the files. The value may be an estimate. */
    long inUseBytes();

    /** Returns the value for {@link dev.quoin.api.storage.StorageBackend#room}. */
    default long room() {
        return Long.MAX_VALUE;
    }

    /** Returns the value for {@link StorageBackend#roomForDeletions}. */
    default long roomForDeletions() {
        return room();
    }

    /** Receives {@link StorageBackend#failWhenFull}. An engine needs it only if {@link #apply} can wait for space. */
    default void failWhenFull() {}

    /** Returns the value for {@link StorageBackend#maxClientViews}. */
    default int maxClientViews() {
        return 1_000 - StorageBackend.RESERVED_VIEWS;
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
