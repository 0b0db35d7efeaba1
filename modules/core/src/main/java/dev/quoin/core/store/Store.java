package dev.quoin.core.store;

import dev.quoin.api.host.Disk;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.sort.Scratch;
import dev.quoin.core.tuning.Tuning;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The MVCC store: keys and their history on a storage backend.
 *
 * <p>One thread writes at a time: either the apply thread or the compactor. The compactor writes between the apply
 * thread's batches. Any thread may read. Opening the store normally scans no data, because the store keeps no index in
 * memory.
 *
 * <p>This class opens views and commits batches. {@link Compaction} and {@link IndexBuilder} are the other writers, and
 * {@link StoreUsage} measures the space.
 */
public final class Store {
    /** The revision of a store without changes. */
    public static final long FIRST_REVISION = 1;

    private final StorageBackend backend;
    private final Tuning tuning;
    private final Lock writer = new ReentrantLock();
    private final CommittedState committed;
    private final StoreUsage usage;
    private final Removals removals = new Removals();
    private volatile DeletionListener deletionListener = (_, _, _, _) -> {};
    private final VersionIndex index;
    private final ClientViews clientViews;
    private final KnownBlocks blocks;
    private final RecordCache records;
    private final HistoryWriter history;
    private final PageCounts pageCounts = new PageCounts();

    /** Written only under the writer's lock. */
    private final AtomicLong progress = new AtomicLong();

    /** The number of times that a snapshot has replaced the backend. */
    private volatile long replacements;

    private volatile Scratch scratch;

    private Store(StorageBackend backend, Tuning tuning, long cacheBytes) {
        this.backend = backend;
        this.tuning = tuning;
        this.committed = new CommittedState(backend);
        this.usage = new StoreUsage(this, backend, writer);
        this.index = new VersionIndex(tuning);
        this.clientViews = new ClientViews(backend);
        this.blocks = new KnownBlocks(tuning.knownBlocks());
        this.records = new RecordCache(
                writer, Math.clamp(cacheBytes, 0, tuning.recordCacheBytes()), tuning.verifyRecordCache());
        this.history = new HistoryWriter(tuning.generationBytes());
        this.scratch = Scratch.inMemory(tuning.sortBytes());
    }

    /**
     * Opens the store in a backend, or initializes a new one.
     *
     * @throws StorageException if the tables have an unknown format
     */
    public static Store open(StorageBackend backend) {
        return open(backend, Tuning.DEFAULT);
    }

    /** Opens the store with a member's tuning, and without a record cache. */
    public static Store open(StorageBackend backend, Tuning tuning) {
        return open(backend, tuning, 0);
    }

    /**
     * Opens the store with a {@link RecordCache} of up to {@code cacheBytes}. From then on, only this store may write
     * the backend's head table.
     */
    public static Store open(StorageBackend backend, Tuning tuning, long cacheBytes) {
        UnfinishedRevision.rollBack(backend, tuning);
        Store store = new Store(backend, tuning, cacheBytes);
        store.load();
        store.markFormat();
        BlockCounts.verify(backend, () -> {});
        store.usage.loadPeak();
        return store;
    }

    private void load() {
        try (ReadView view = backend.openView()) {
            StoreFormat.requireKnown(view);
            committed.load(view);
            removals.reset(compacted());
            usage.size().load(view, compactedDone(), revision() == FIRST_REVISION);
            index.load(view);
            history.reset(revision());
        }
    }

    /**
     * Replaces the content of the backend, and reloads the state that is cached here. Called by the apply thread,
     * between batches.
     *
     * <p>The swap runs under the writer's lock, so that a compaction step cannot write the old revision into the new
     * content.
     *
     * @param swap puts the new content in place; if it throws, the old content must still be there
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // The writer's lock is held.
    public void replace(Runnable swap) {
        writer.lock();
        try {
            committed.replace(() -> {
                removals.reset(Long.MAX_VALUE);
                records.clear();
                swap.run();
                replacements++;
                pageCounts.clear();
                blocks.clear();
                load();
                usage.defragmented();
                BlockCounts.verify(backend, this::progressed);
            });
        } finally {
            writer.unlock();
        }
    }

    /** Returns the number of times that the content was {@linkplain #replace replaced}. */
    long replacements() {
        return replacements;
    }

    /** Returns a counter that rises while the writer works through a long request. Thread-safe. */
    public long progress() {
        return progress.getOpaque();
    }

    void progressed() {
        progress.setOpaque(progress.getPlain() + 1);
    }

    private void markFormat() {
        if (backend.appliedIndex() == 0) {
            try (WriteTxn txn = backend.begin()) {
                StoreFormat.raise(txn, StoreFormat.BASE);
                if (revision() == FIRST_REVISION) {
                    Orphans.markAbsent(txn);
                }
                txn.commit(0);
            }
        }
    }

    public StorageBackend backend() {
        return backend;
    }

    public Tuning tuning() {
        return tuning;
    }

    /** Lets the hashes and snapshots of a tool keep temporary files in a directory. */
    public Store sortIn(Disk disk, Path directory) {
        return sortIn(Scratch.on(disk, directory, tuning.sortBytes(), null));
    }

    /** Sets the space for hashes and snapshots. By default, they sort only what fits in memory. */
    public Store sortIn(Scratch space) {
        scratch = space;
        return this;
    }

    Scratch scratch() {
        return scratch;
    }

    PageCounts pageCounts() {
        return pageCounts;
    }

    public ClientViews clientViews() {
        return clientViews;
    }

    /** Returns true while a large request is partly committed. */
    public boolean isApplyingLargeRequest() {
        return committed.hasUnfinished();
    }

    /** Returns the revision of the last committed change. */
    public long revision() {
        return committed.revision();
    }

    /** Returns the compacted revision, or -1 if there is none. */
    public long compacted() {
        return committed.compacted();
    }

    /** Returns the revision of the last finished compaction, or -1 if there is none. */
    public long compactedDone() {
        return committed.compactedDone();
    }

    /**
     * Returns the total size of all versions of all keys, in bytes. This size is exact, and is the same on all members
     * and backends. If the size has not been computed yet, returns the size that the backend reports instead.
     */
    public long inUseBytes() {
        long known = usage.size().bytes();
        return known < 0 ? backend.stats().inUseBytes() : known;
    }

    /** Records a defragmentation in a backend that has no other writer. */
    public static void defragmented(StorageBackend backend) {
        try (WriteTxn txn = backend.begin()) {
            if (StoreMeta.PEAK.get(txn) != null) {
                StoreMeta.PEAK.delete(txn);
                txn.commit(backend.appliedIndex());
            }
        }
    }

    public StoreUsage usage() {
        return usage;
    }

    public RecordCache records() {
        return records;
    }

    public Removals removals() {
        return removals;
    }

    /** Replaces the listener for deletions. Thread-safe. */
    public void onDeletion(DeletionListener listener) {
        deletionListener = listener;
    }

    DeletionListener deletionListener() {
        return deletionListener;
    }

    /** Returns the lock that a thread holds while it has a transaction, or replaces the content. */
    Lock writer() {
        return writer;
    }

    CommittedState committed() {
        return committed;
    }

    VersionIndex index() {
        return index;
    }

    /** Returns the number of {@link Generations} in the history. Thread-safe. */
    public int generations() {
        return committed.generations().count();
    }

    /** Opens a view of the committed state. */
    public StoreView openView() {
        return committed.openView().of(this);
    }

    /**
     * Opens a view for reading the revision log. Its compacted revision is an earlier one if the versions that the last
     * compaction made obsolete are all still there.
     */
    public StoreView openHistory() {
        StoreView view = openView();
        // Read this after the view has been opened, so that it covers every removal that the view shows.
        return view.completeFrom(removals.begun());
    }

    /**
     * A view together with its position in the log.
     *
     * @param view the committed state
     * @param appliedIndex the last entry whose effects the view contains
     */
    public record Pinned(StoreView view, long appliedIndex) {}

    /** Opens a view together with the applied index. Blocks until the current batch ends. */
    public Pinned pin() {
        writer.lock();
        try {
            return new Pinned(openView(), backend.appliedIndex());
        } finally {
            writer.unlock();
        }
    }

    /** Returns the term of the last applied entry. */
    public long appliedTerm() {
        try (ReadView view = backend.openView()) {
            return StoreMeta.TERM.read(view, 0);
        }
    }

    /** Begins a batch of writes. {@link #commit} or {@link #rollback} ends it, on the same thread. */
    public StoreTxn begin() {
        return begin((revisions, appliedIndex) -> {});
    }

    /**
     * Begins a batch of several requests.
     *
     * @param listener receives the requests that are committed before the end of the batch
     */
    public StoreTxn begin(StoreTxn.Listener listener) {
        writer.lock();
        try {
            if (committed.hasUnfinished()) {
                throw new IllegalStateException("a large revision has failed; the store must be opened again");
            }
            usage.prefixes().discard();
            records.beginBatch();
            history.beginBatch(committed.generations());
            return new StoreTxn(this, backend.begin(), blocks, history, tuning.partBytes(), listener);
        } catch (RuntimeException e) {
            writer.unlock();
            throw e;
        }
    }

    /**
     * Makes a batch visible.
     *
     * @param appliedIndex the last log entry of the batch
     * @return its revisions with their events
     */
    public List<RevisionEvents> commit(StoreTxn batch, long appliedIndex) {
        try {
            return commit(batch, appliedIndex, false);
        } catch (RuntimeException | Error e) {
            blocks.clear();
            throw e;
        } finally {
            writer.unlock();
        }
    }

    /**
     * Commits the finished requests of a batch, and the writes that the current request has made so far. The caller
     * keeps the writer's lock.
     *
     * @param appliedIndex the last log entry before the current request
     * @return the revisions of the finished requests
     */
    List<RevisionEvents> commitPart(StoreTxn batch, long appliedIndex) {
        return commit(batch, appliedIndex, true);
    }

    private List<RevisionEvents> commit(StoreTxn batch, long appliedIndex, boolean isPart) {
        try (WriteTxn txn = batch.tables()) {
            List<RevisionEvents> revisions = batch.finish();
            if (!revisions.isEmpty() || batch.isBumped()) {
                usage.size().add(batch.takeAddedBytes());
                writeRevision(txn, batch.endedRevision(), compactedDone());
            }
            if (isPart) {
                index.unmark(txn);
            }
            committed.commitBatch(batch, appliedIndex, isPart);
            records.committed();
            usage.prefixes().commit();
            progressed();
            return revisions;
        }
    }

    /**
     * Discards the uncommitted writes of a batch. If a request was partly committed, its committed writes remain for
     * now. They are rolled back the next time the store is opened.
     */
    public void rollback(StoreTxn batch) {
        try {
            blocks.clear();
            batch.tables().close();
        } finally {
            writer.unlock();
        }
    }

    /** Writes the revision, with the size and the index mark that are valid only together with it. */
    void writeRevision(WriteTxn txn, long revision, long compactedDone) {
        usage.size().write(txn, revision, compactedDone);
        index.mark(txn, revision, usage.size().bytes(), compactedDone);
    }
}
