package dev.quoin.api.storage;

import java.nio.file.Path;

/**
 * An ordered store with one writer and many readers.
 *
 * <p>Thread: any thread may call any method at any time, also while a transaction is open and while another thread is
 * in the same method. Only {@link #begin} is called by one thread at a time; that may be another thread for each
 * transaction.
 *
 * <p>Durability: a commit need not survive a crash, because the consensus log is replayed from {@link #durableIndex}.
 * However, the recovered state is always the state after some complete commit, with the index of that commit: never a
 * part of a commit, and never a commit without those before it.
 *
 * <p>Errors: every method throws {@link StorageException}, of kind {@code CLOSED} after {@link #close}. The caller may
 * continue after a read error. It may also continue after a sync that failed with kind {@code FULL}, and retry the sync
 * later. After any other commit or sync error the caller must close the store; previously synced commits are present
 * when it is reopened.
 *
 * <p>An engine is not part of the simulated world: it takes clocks, threads and files from the JDK, and not from a
 * {@link dev.quoin.api.host.Host}.
 */
public interface StorageBackend extends AutoCloseable {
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
     * there.
     *
     * <p>Blocks: no.
     */
    long durableIndex();

    /**
     * Makes all earlier commits durable, in all tables.
     *
     * <p>Thread: any. Concurrent calls are allowed, and one may wait for the other.
     *
     * <p>Blocks: until the data is on disk. It must not block readers, and may block the writer only if the engine
     * cannot avoid it.
     *
     * <p>Durability: on return every earlier commit survives a crash of the machine.
     *
     * @return the index that is durable now, at least that of the last commit before the call
     * @throws StorageException of kind {@code FULL} if there is no free space: nothing is lost, reads and commits
     *     continue, and the caller may sync again later; of kind {@code IO} on a disk error: the caller must close the
     *     store
     */
    long sync();

    /**
     * Returns approximately how many more bytes of records fit in the store: the free space within its volume and
     * configured limits, plus the space that deletions have freed in its files. Some space is reserved so that
     * deletions and compactions still work when the store is full. At 0, a node rejects requests that add data.
     *
     * <p>Blocks: no. It is cheap enough to be called several times a second.
     *
     * @return {@link Long#MAX_VALUE} if the free space is unknown
     */
    default long room() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns size and timing statistics.
     *
     * <p>Blocks: no. It is cheap enough to be called every second.
     */
    StorageStats stats();

    /**
     * Copies a state that is durable when the call returns, not older than the last sync, into a new directory.
     * {@code open} can start from the copy.
     *
     * <p>Blocks: until the copy is durable. Reads and commits continue.
     *
     * @param target a directory that does not exist yet
     * @throws StorageException of kind {@code IO}, naming the target, if it already exists
     * @throws UnsupportedOperationException without {@link StorageCapability#CHECKPOINT}
     */
    void checkpoint(Path target);

    /**
     * Returns the space freed by deletions to the file system.
     *
     * <p>Blocks: until the space is returned, which can take minutes. Reads and commits continue.
     *
     * @throws UnsupportedOperationException without {@link StorageCapability#RECLAIM}
     */
    void reclaim();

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
