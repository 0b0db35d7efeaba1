package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.answer.RequestException;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The keys and their history on a storage backend. One thread at a time writes: the apply thread, and between its
 * batches the compactor. Any thread reads. Opening reads no data: nothing has to be in memory but two numbers.
 */
public final class Store {
    /** The version of the tables' format that this code writes. */
    public static final long FORMAT = 2;

    /**
     * The same tables, in a state that is carried on by later rules than those of the first released version. That
     * version refuses the number, and so does not go on by its own rules.
     */
    public static final long FORMAT_WITH_RULES = 3;
    /** A store without changes is at this revision. */
    public static final long FIRST_REVISION = 1;

    private final StorageBackend backend;
    private final ReentrantLock writer = new ReentrantLock();
    private final KnownBlocks blocks;
    private final StoreSize size = new StoreSize();

    /**
     * Odd while a commit is on its way: a reader that saw the same even number before and after knows what its view
     * holds.
     */
    private final AtomicLong commits = new AtomicLong();

    private volatile long revision;
    private volatile long compacted;
    private volatile long compactedDone;

    private Store(StorageBackend backend, Tuning tuning) {
        this.backend = backend;
        this.blocks = new KnownBlocks(tuning.knownBlocks());
    }

    /**
     * Opens the store that a backend holds, or begins one.
     *
     * @throws StorageException when the tables have a format that this code does not know
     */
    public static Store open(StorageBackend backend) {
        return open(backend, Tuning.USUAL);
    }

    /** Opens it with the tuning of a member. */
    public static Store open(StorageBackend backend, Tuning tuning) {
        Store store = new Store(backend, tuning);
        store.load();
        store.markFormat();
        return store;
    }

    private void load() {
        try (ReadView view = backend.openView()) {
            long format = StoreMeta.FORMAT.read(view, FORMAT);
            if (format < FORMAT || format > FORMAT_WITH_RULES) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        "the data has format " + format + ", but this version reads formats " + FORMAT + " and "
                                + FORMAT_WITH_RULES);
            }
            reload(view);
        }
    }

    /**
     * The backend was replaced: what is kept in memory of it is read anew. By the thread that writes, between batches.
     */
    public void replaced() {
        writer.lock();
        try {
            commits.incrementAndGet();
            blocks.clear();
            load();
            commits.incrementAndGet();
        } finally {
            writer.unlock();
        }
    }

    /** From now on only versions that know of later rules open the data. */
    public static void keepFromEarlierVersions(WriteTxn txn) {
        StoreMeta.FORMAT.write(txn, FORMAT_WITH_RULES);
    }

    private void markFormat() {
        if (backend.appliedIndex() == 0) {
            try (WriteTxn txn = backend.begin()) {
                StoreMeta.FORMAT.write(txn, FORMAT);
                txn.commit(0);
            }
        }
    }

    private void reload(ReadView view) {
        revision = StoreMeta.REVISION.read(view, FIRST_REVISION);
        compacted = StoreMeta.COMPACTED.read(view, -1);
        compactedDone = StoreMeta.COMPACTED_DONE.read(view, -1);
        size.load(view, compactedDone, revision == FIRST_REVISION);
    }

    /** The backend below. */
    public StorageBackend backend() {
        return backend;
    }

    /** The revision of the last committed change. */
    public long revision() {
        return revision;
    }

    /** The revision up to which history was given up, -1 when none was. */
    public long compacted() {
        return compacted;
    }

    /** The revision up to which what was given up has been removed, -1 when none was. */
    public long compactedDone() {
        return compactedDone;
    }

    /**
     * How many bytes all versions of all keys take: exactly, and the same on all members and backends. As long as that
     * is not known, what the backend says of its files.
     */
    public long inUseBytes() {
        long known = size.bytes();
        return known < 0 ? backend.stats().inUseBytes() : known;
    }

    /**
     * Finds the size out, by a scan, if the store does not have it; writes go on meanwhile.
     *
     * @param isWanted is asked again and again; with false, the scan ends without a result
     */
    public void findSize(BooleanSupplier isWanted) {
        if (size.bytes() >= 0) {
            return;
        }
        ReadView view;
        writer.lock();
        try {
            view = backend.openView();
            size.beginScan();
        } finally {
            writer.unlock();
        }
        try (view) {
            long found = StoreSize.scan(view, isWanted);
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

    /** Changes with every commit; equal numbers mean equal views. Odd while a commit is on its way. */
    public long commits() {
        return commits.get();
    }

    /** Opens a view of what is committed. */
    public StoreView openView() {
        long before = commits.get();
        long last = revision;
        long gone = compacted;
        ReadView view = backend.openView();
        if ((before & 1) == 0 && commits.get() == before) {
            return new StoreView(view, last, gone);
        }
        return new StoreView(view, StoreMeta.REVISION.read(view, FIRST_REVISION), StoreMeta.COMPACTED.read(view, -1));
    }

    /**
     * A view of which it is known how far it goes in the log.
     *
     * @param view what is committed
     * @param appliedIndex the last entry whose effects it holds
     */
    public record Pinned(StoreView view, long appliedIndex) {}

    /** Opens a view together with the index of the last applied entry; waits for the batch that is under way. */
    public Pinned pin() {
        writer.lock();
        try {
            return new Pinned(openView(), backend.appliedIndex());
        } finally {
            writer.unlock();
        }
    }

    /** The term of the last applied entry. */
    public long appliedTerm() {
        try (ReadView view = backend.openView()) {
            return StoreMeta.TERM.read(view, 0);
        }
    }

    /** Begins a batch of writes. {@link #commit} or {@link #rollback} ends it, on the same thread. */
    public StoreTxn begin() {
        writer.lock();
        try {
            return new StoreTxn(backend.begin(), revision, compacted, blocks);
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
        try (WriteTxn txn = batch.tables()) {
            batch.finish();
            List<RevisionEvents> revisions = batch.revisions();
            if (!revisions.isEmpty()) {
                size.add(batch.addedBytes());
                size.write(txn, batch.revision(), compactedDone);
            }
            publish(txn, appliedIndex, batch.revision(), batch.compacted(), compactedDone);
            return revisions;
        } catch (RuntimeException | Error e) {
            blocks.clear();
            throw e;
        } finally {
            writer.unlock();
        }
    }

    /** Forgets a batch. */
    public void rollback(StoreTxn batch) {
        try (WriteTxn txn = batch.tables()) {
            blocks.clear();
            txn.close();
        } finally {
            writer.unlock();
        }
    }

    private void publish(WriteTxn txn, long appliedIndex, long newRevision, long newCompacted, long newDone) {
        commits.incrementAndGet();
        txn.commit(appliedIndex);
        revision = newRevision;
        compacted = newCompacted;
        compactedDone = newDone;
        commits.incrementAndGet();
    }

    /** Checks whether a compaction can be asked for. */
    static void checkCompaction(StoreView view, long at) {
        if (at <= view.compacted()) {
            throw new RequestException(EtcdError.COMPACTED);
        }
        if (at > view.revision()) {
            throw new RequestException(EtcdError.FUTURE_REV);
        }
    }

    /** Runs one step of the compactor between batches; see {@link Compaction}. */
    boolean removalStep(Compaction.Step step) {
        writer.lock();
        try (WriteTxn txn = backend.begin()) {
            boolean done = step.run(txn);
            long doneUpTo = done ? step.upTo() : compactedDone;
            size.add(-step.removedBytes());
            size.write(txn, revision, doneUpTo);
            if (done) {
                StoreMeta.COMPACTED_DONE.write(txn, doneUpTo);
            }
            publish(txn, backend.appliedIndex(), revision, compacted, doneUpTo);
            return done;
        } finally {
            writer.unlock();
        }
    }
}
