package dev.quoin.core.store;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Disk;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.sort.Scratch;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The MVCC store: keys and their history on a storage backend.
 *
 * <p>One thread writes at a time: either the apply thread or the compactor. The compactor writes between the apply
 * thread's batches. Any thread may read. Opening the store normally scans no data, because the store keeps no index in
 * memory.
 */
public final class Store {
    /** The table format version that this code writes. */
    public static final long FORMAT = 2;

    /**
     * The format version of a store whose state machine rules are newer than the rules of the first Quoin release. The
     * tables are the same as in {@link #FORMAT}. The first release refuses to open a store with this format version, so
     * that release cannot apply entries under the old rules.
     */
    public static final long FORMAT_WITH_RULES = 3;
    /**
     * The format version of a store whose revision log may have rows with an {@linkplain LogRow#earlierDeletion earlier
     * deletion}. It includes {@link #FORMAT_WITH_RULES}. Format 4 marks an {@link UnfinishedRevision}.
     */
    static final long FORMAT_WITH_EARLIER_DELETIONS = 5;

    /** The revision of a store without changes. */
    public static final long FIRST_REVISION = 1;

    private final StorageBackend backend;
    private final ReentrantLock writer = new ReentrantLock();
    private long changes;
    private final ClientViews clientViews;
    private final KnownBlocks blocks;
    private final Tuning tuning;
    private final PageCounts pageCounts = new PageCounts();
    private final StoreSize size = new StoreSize();
    private final VersionIndex index;
    private final TrackedPrefixes prefixes = new TrackedPrefixes();

    /**
     * A sequence lock that is odd during a commit. If a reader sees the same even value before and after opening a
     * view, the cached revisions match that view.
     */
    private final AtomicLong commits = new AtomicLong();

    /** Written only under the writer's lock. */
    private final AtomicLong progress = new AtomicLong();

    /** The largest size before a compaction step, since the last defragmentation. */
    private final AtomicLong peakBytes = new AtomicLong();

    /** The number of times that a snapshot has replaced the backend. */
    private volatile long generation;

    /** True while the next revision is only partly committed to the backend. */
    private volatile boolean hasUnfinished;

    private volatile long revision;
    private volatile long compacted;
    private volatile long compactedDone;
    private volatile Scratch scratch;

    /** The compaction whose removal has begun last. Written under the writer's lock, before that removal. */
    private volatile long removing;

    private volatile LongConsumer beforeRemoval = revision -> {};

    private Store(StorageBackend backend, Tuning tuning) {
        this.backend = backend;
        this.clientViews = new ClientViews(backend);
        this.blocks = new KnownBlocks(tuning.knownBlocks());
        this.tuning = tuning;
        this.index = new VersionIndex(tuning);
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

    /** Opens the store with a member's tuning. */
    public static Store open(StorageBackend backend, Tuning tuning) {
        UnfinishedRevision.rollBack(backend, tuning);
        Store store = new Store(backend, tuning);
        store.load();
        store.markFormat();
        BlockCounts.verify(backend, () -> {});
        try (ReadView view = backend.openView()) {
            // Earlier releases did not store the peak, so the backend also estimates the space that was freed.
            store.peakBytes.set(Math.max(
                    StoreMeta.PEAK.read(view, 0),
                    store.size.bytes() + backend.stats().reclaimableBytes()));
        }
        return store;
    }

    private void load() {
        try (ReadView view = backend.openView()) {
            long format = StoreMeta.FORMAT.read(view, FORMAT);
            if (format != FORMAT && format != FORMAT_WITH_RULES && format != FORMAT_WITH_EARLIER_DELETIONS) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        "the data has format " + format + ", but this version reads formats " + FORMAT + ", "
                                + FORMAT_WITH_RULES + " and " + FORMAT_WITH_EARLIER_DELETIONS,
                        new ConfigException("the data needs another version of Quoin"));
            }
            reload(view);
        }
    }

    /**
     * Replaces the content of the backend, and reloads the state that is cached here. Called by the apply thread,
     * between batches.
     *
     * <p>The swap runs under the writer's lock, so that a compaction step cannot write the old revision into the new
     * content. The swap also counts as a commit, so that a reader cannot pair the new rows with the old revision.
     *
     * @param swap puts the new content in place; if it throws, the old content must still be there
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // The writer's lock is held.
    public void replace(Runnable swap) {
        writer.lock();
        commits.incrementAndGet();
        try {
            removing = Long.MAX_VALUE;
            swap.run();
            generation++;
            pageCounts.clear();
            blocks.clear();
            load();
            defragmented();
            BlockCounts.verify(backend, this::progressed);
        } finally {
            commits.incrementAndGet();
            writer.unlock();
        }
    }

    /** Returns the number of times that the content was {@linkplain #replace replaced}. */
    long generation() {
        return generation;
    }

    /** Returns a counter that rises while the writer works through a long request. Thread-safe. */
    public long progress() {
        return progress.getOpaque();
    }

    void progressed() {
        progress.setOpaque(progress.getPlain() + 1);
    }

    /** Marks the data so that only releases that know the newer state machine rules can open it. */
    public static void keepFromEarlierVersions(WriteTxn txn) {
        raiseFormat(txn, FORMAT_WITH_RULES);
    }

    /** Sets the format version, unless the store already has a later one. */
    static void raiseFormat(WriteTxn txn, long format) {
        StoreMeta.FORMAT.write(txn, Math.max(format, StoreMeta.FORMAT.read(txn, FORMAT)));
    }

    private void markFormat() {
        if (backend.appliedIndex() == 0) {
            try (WriteTxn txn = backend.begin()) {
                raiseFormat(txn, FORMAT);
                if (revision == FIRST_REVISION) {
                    Orphans.markAbsent(txn);
                }
                txn.commit(0);
            }
        }
    }

    private void reload(ReadView view) {
        revision = StoreMeta.REVISION.read(view, FIRST_REVISION);
        compacted = StoreMeta.COMPACTED.read(view, -1);
        compactedDone = StoreMeta.COMPACTED_DONE.read(view, -1);
        removing = compacted;
        size.load(view, compactedDone, revision == FIRST_REVISION);
        index.load(view);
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
        return hasUnfinished;
    }

    /** Returns the revision of the last committed change. */
    public long revision() {
        return revision;
    }

    /** Returns the compacted revision, or -1 if there is none. */
    public long compacted() {
        return compacted;
    }

    /** Returns the revision of the last finished compaction, or -1 if there is none. */
    public long compactedDone() {
        return compactedDone;
    }

    /**
     * Returns the total size of all versions of all keys, in bytes. This size is exact, and is the same on all members
     * and backends. If the size has not been computed yet, returns the size that the backend reports instead.
     */
    public long inUseBytes() {
        long known = size.bytes();
        return known < 0 ? backend.stats().inUseBytes() : known;
    }

    long peakBytes() {
        return peakBytes.get();
    }

    /** Records that no freed space is left to reclaim; see {@link DatabaseSize}. Thread-safe. */
    public void defragmented() {
        writer.lock();
        try {
            peakBytes.set(0);
            defragmented(backend);
        } finally {
            writer.unlock();
        }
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

    VersionIndex index() {
        return index;
    }

    /** Returns true if {@link #indexStep} has work. Thread-safe. */
    public boolean needsIndexing() {
        return index.hasWork(size.bytes());
    }

    /**
     * Builds a small part of the {@link VersionIndex} between two batches.
     *
     * @return false if that must wait, because the index could take much of the volume's free space
     */
    public boolean indexStep() {
        if (backend.room() < index.neededBytes(size.bytes())) {
            return false;
        }
        boolean surveys = index.isAbsent();
        boolean pays;
        try (ReadView view = backend.openView()) {
            pays = surveys && VersionIndex.pays(view);
        } catch (StorageException e) {
            // A snapshot may have replaced the backend during a slow survey.
            if (e.kind() == StorageException.Kind.CLOSED) {
                return false;
            }
            throw e;
        }
        writer.lock();
        try (WriteTxn txn = backend.begin()) {
            if (surveys) {
                index.surveyed(size.bytes(), pays);
            } else if (!hasUnfinished) {
                try (ReadView view = backend.openView()) {
                    index.step(view, txn);
                }
                size.write(txn, revision, compactedDone);
                index.mark(txn, revision, size.bytes(), compactedDone);
                txn.commit(backend.appliedIndex());
            }
            return true;
        } catch (RuntimeException e) {
            index.discard();
            throw e;
        } finally {
            writer.unlock();
        }
    }

    /**
     * Computes the store's size if the size is unknown. This requires a scan, during which writes continue.
     *
     * @param isWanted polled during the scan; if it returns false, the scan ends without a result
     */
    public void findSize(BooleanSupplier isWanted) {
        if (size.bytes() >= 0) {
            return;
        }
        ReadView view;
        long scanned;
        writer.lock();
        try {
            scanned = generation;
            view = backend.openView();
            size.beginScan();
        } finally {
            writer.unlock();
        }
        try (view) {
            long found = StoreSize.scan(view, () -> generation == scanned && isWanted.getAsBoolean());
            writer.lock();
            try {
                if (isWanted.getAsBoolean()) {
                    size.endScan(found);
                }
            } finally {
                writer.unlock();
            }
        }
    }

    /**
     * Sets the prefixes whose usage follows each later commit. Must not be called with uncommitted writes. A usage is
     * invalid once it has been left out, or once the content has been {@linkplain #replace replaced}.
     */
    public void track(List<PrefixUsage> usages) {
        writer.lock();
        try {
            prefixes.set(usages);
        } finally {
            writer.unlock();
        }
    }

    /**
     * Completes the usage of a tracked prefix. This requires a scan, during which writes continue. The scan ends early
     * if the prefix is no longer tracked.
     *
     * @param isWanted polled during the scan; once it returns false, the scan ends
     */
    public void measure(PrefixUsage usage, BooleanSupplier isWanted) {
        ReadView view;
        writer.lock();
        try {
            view = backend.openView();
            usage.beginScan();
        } finally {
            writer.unlock();
        }
        try (view) {
            usage.scan(view, () -> usage.isTracked && isWanted.getAsBoolean());
        }
    }

    TrackedPrefixes prefixes() {
        return prefixes;
    }

    /** Opens a view of the committed state. */
    public StoreView openView() {
        long before = commits.get();
        long last = revision;
        long gone = compacted;
        boolean partial = hasUnfinished;
        ReadView view = backend.openView();
        if ((before & 1) == 0 && commits.get() == before) {
            return new StoreView(view, last, gone, partial).of(this);
        }
        return new StoreView(
                        view,
                        StoreMeta.REVISION.read(view, FIRST_REVISION),
                        StoreMeta.COMPACTED.read(view, -1),
                        UnfinishedRevision.isMarked(view))
                .of(this);
    }

    /**
     * Opens a view for reading the revision log. Its compacted revision is an earlier one if the versions that the last
     * compaction made obsolete are all still there.
     */
    public StoreView openHistory() {
        StoreView view = openView();
        // Read this after the view has been opened, so that it covers every removal that the view shows.
        return view.completeFrom(removing);
    }

    /** Sets a listener that gets the revision of a compaction, under the writer's lock, before its first removal. */
    public void beforeRemoval(LongConsumer listener) {
        beforeRemoval = listener;
    }

    /** Called under the writer's lock before each step of the compaction at a revision. */
    void beginRemoval(long upTo) {
        if (upTo != removing) {
            beforeRemoval.accept(upTo);
            removing = upTo;
        }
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
            if (hasUnfinished) {
                throw new IllegalStateException("a large revision has failed; the store must be opened again");
            }
            prefixes.discard();
            return new StoreTxn(this, backend.begin(), blocks, tuning.partBytes(), listener);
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
            if (!revisions.isEmpty()) {
                size.add(batch.takeAddedBytes());
                size.write(txn, batch.endedRevision(), compactedDone);
                index.mark(txn, batch.endedRevision(), size.bytes(), compactedDone);
            }
            if (isPart) {
                index.unmark(txn);
            }
            commits.incrementAndGet();
            txn.commit(appliedIndex);
            revision = batch.endedRevision();
            compacted = batch.compacted();
            hasUnfinished = isPart;
            commits.incrementAndGet();
            prefixes.commit();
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

    /** Checks that a compaction revision is neither already compacted nor in the future. */
    static void checkCompaction(StoreView view, long at) {
        if (at <= view.compacted()) {
            throw new RequestException(EtcdError.COMPACTED);
        }
        if (at > view.revision()) {
            throw new RequestException(EtcdError.FUTURE_REV);
        }
    }

    /** Counts the change of a key. Called under the writer's lock. */
    void changed() {
        changes++;
    }

    /** Returns the number of changes since the last call. Called under the writer's lock. */
    long takeChanges() {
        long taken = changes;
        changes = 0;
        return taken;
    }

    /** Runs one step of the compactor between batches; see {@link Compaction}. */
    boolean removalStep(Compaction.Step step) {
        writer.lock();
        try (WriteTxn txn = backend.begin()) {
            prefixes.discard();
            boolean done = step.run(txn);
            long doneUpTo = done ? step.upTo() : compactedDone;
            StoreMeta.PEAK.write(txn, peakBytes.accumulateAndGet(size.bytes(), Math::max));
            size.add(-step.removedBytes());
            size.write(txn, revision, doneUpTo);
            index.mark(txn, revision, size.bytes(), doneUpTo);
            if (done) {
                StoreMeta.COMPACTED_DONE.write(txn, doneUpTo);
            }
            commits.incrementAndGet();
            txn.commit(backend.appliedIndex());
            compactedDone = doneUpTo;
            commits.incrementAndGet();
            prefixes.commit();
            return done;
        } finally {
            writer.unlock();
        }
    }
}
