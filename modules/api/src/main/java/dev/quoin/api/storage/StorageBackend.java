package dev.quoin.api.storage;

import java.nio.file.Path;
import java.util.Optional;

/**
 * An ordered store with one writer and many readers.
 *
 * <p>Thread: any thread may call any method at any time, even while a transaction is open or another thread is in the
 * same method. The exception is {@link #begin}, which is called by one thread at a time. Each transaction may be
 * started by a different thread.
 *
 * <p>Durability: a commit need not survive a crash, because the consensus log is replayed from {@link #durableIndex}.
 * However, the store always recovers the exact state after some complete commit, together with that commit's index. The
 * recovered state never contains a partial commit. If it contains a commit, it also contains all earlier commits.
 *
 * <p>Errors: every method reports failures as {@link StorageException}. After {@link #close}, the kind is
 * {@code CLOSED}. The caller may continue after a read error. If a sync fails with kind {@code FULL}, the caller may
 * continue and retry the sync later. After any other commit or sync error, the caller must close the store. When the
 * store is reopened, it contains all commits that were synced before the error.
 *
 * <p>A storage engine is not simulated in deterministic tests. It takes clocks, threads and files from the JDK, not
 * from a {@link dev.quoin.api.host.Host}.
 */
public interface StorageBackend extends AutoCloseable {
    /** The number of views that a backend must support in addition to {@link #maxClientViews}. */
    int RESERVED_VIEWS = 500;

    /**
     * Opens a view of everything that was committed before this call.
     *
     * <p>Blocks: no. A view is opened for nearly every read, so this SHOULD cost well under a microsecond. A thousand
     * views may be open.
     */
    ReadView openView();

    /**
     * Opens the write transaction. There is one at a time.
     *
     * <p>Thread: one at a time.
     *
     * <p>Blocks: no. It must not wait for a sync.
     *
     * @throws IllegalStateException when another transaction is open
     */
    WriteTxn begin();

    /**
     * Returns the index of the last commit. After {@code open} that is the index of the recovered state, or 0 if there
     * was none.
     *
     * <p>Blocks: no.
     */
    long appliedIndex();

    /**
     * Returns the index of the last commit that is known to be durable. The consensus log may discard its entries up to
     * this index.
     *
     * <p>Blocks: no.
     */
    long durableIndex();

    /**
     * Makes all earlier commits durable, in all tables.
     *
     * <p>Thread: any. Concurrent calls are allowed, and one call may wait for another.
     *
     * <p>Blocks: until the data is on disk. A sync must not block readers, and may block the writer only if the engine
     * cannot avoid it.
     *
     * <p>Durability: on return every earlier commit survives a crash of the machine.
     *
     * @return the index that is now durable. It is at least the index of the last commit before the call.
     * @throws StorageException of kind {@code FULL} if there is no free space, or of kind {@code IO} on a disk error.
     *     After {@code FULL}, nothing is lost, reads and commits continue, and the caller may sync again later. After
     *     {@code IO}, the caller must close the store.
     */
    long sync();

    /**
     * Returns the approximate number of bytes that are still free for records. The result is the sum of two amounts.
     * The first is the free space on the volume, capped by the configured limits. The second is the space that
     * deletions have freed inside the store's files. The result excludes a reserve, which lets deletions and
     * compactions work even when the store is full. If the result is 0, the node rejects requests that add data.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     *
     * @return {@link Long#MAX_VALUE} if the free space is unknown
     */
    default long room() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the approximate number of bytes that a deletion may write. This is {@link #room} plus the part of the
     * reserve that the backend can spare.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     */
    default long roomForDeletions() {
        return room();
    }

    /**
     * Makes later commits fail with kind {@code FULL} if they would otherwise wait for free space. Offline tools call
     * this before their first commit. A backend whose commits can wait for space SHOULD implement it.
     *
     * <p>Blocks: no.
     *
     * @return false if the backend ignores the request
     */
    default boolean failWhenFull() {
        return false;
    }

    /**
     * Returns the number of views that clients may keep open. The backend must support {@link #RESERVED_VIEWS} more,
     * which the member uses for short reads and background work.
     *
     * <p>Blocks: no.
     */
    default int maxClientViews() {
        return 1_000 - RESERVED_VIEWS;
    }

    /**
     * Returns true if open views keep too much obsolete data on the heap. The member then limits the views of clients,
     * and closes those whose clients have stopped reading.
     *
     * <p>Blocks: no.
     */
    default boolean viewsRetainTooMuch() {
        return false;
    }

    /**
     * Returns true if a sync would make reads cheaper, for example because cursors keep skipping deletions that are
     * only in memory, or if it would free a discarded range. The member then syncs early. The result SHOULD be false
     * after that sync.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     */
    default boolean wantsSync() {
        return false;
    }

    /**
     * Returns the approximate number of deleted records that cursors have skipped since the store was opened. A cursor
     * may add its count when it is closed. The result is 0 if the engine skips none, or cannot count them.
     *
     * <p>Blocks: no.
     */
    default long skippedRecords() {
        return 0;
    }

    /**
     * Returns size and timing statistics.
     *
     * <p>Blocks: no. It is cheap enough to be called every second.
     */
    StorageStats stats();

    /**
     * Copies the store into a new directory, from which {@code open} can start. The copied state is at least as recent
     * as the last sync, and is durable when this call returns.
     *
     * <p>Blocks: until the copy is durable. Reads and commits continue.
     *
     * @param target a directory that does not exist yet
     * @throws StorageException of kind {@code IO}, naming the target, if it already exists
     * @throws UnsupportedOperationException if the engine lacks {@link StorageCapability#CHECKPOINT}
     */
    void checkpoint(Path target);

    /**
     * Releases unused disk space to the file system. Space becomes unused when records are deleted.
     *
     * <p>Blocks: until the space is released, which can take minutes. Reads and commits continue.
     *
     * @throws UnsupportedOperationException if the engine lacks {@link StorageCapability#RECLAIM}
     */
    void reclaim();

    /**
     * Returns access to the store's files, if the engine has {@link StorageCapability#FILE_TRANSFER}.
     *
     * <p>Blocks: no.
     */
    default Optional<FileTransfer> fileTransfer() {
        return Optional.empty();
    }

    /** Starts to fill this store, which must be new, if the engine has {@link StorageCapability#BULK_LOAD}. */
    default Optional<BulkLoad> bulkLoad() {
        return Optional.empty();
    }

    /**
     * Syncs, then closes the store. Views, cursors and transactions that are still open are closed safely; their next
     * call fails with kind {@code CLOSED}. Further calls have no effect.
     *
     * <p>Blocks: until running calls have finished and the data is on disk.
     *
     * <p>Durability: on return every commit is durable, unless this throws.
     */
    @Override
    void close();
}
