package dev.quoin.backend.support.layered;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.StorageStats;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.backend.support.Gate;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.StoreLife;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A storage backend that buffers commits in a memtable above an engine. */
public final class LayeredBackend implements StorageBackend {
    /** While the disk is full, the memtable may grow to this multiple of its limit. Beyond that, commits block. */
    private static final int MAX_MEMTABLES = 4;

    /** The divisor of the limit for the smallest memtable, so that open views do not cause a sync for every commit. */
    private static final int MIN_LIMIT_DIVISOR = 64;

    private static final long TRY_AGAIN_NANOS = 200_000_000L;

    private final String name;
    private final BaseStore base;
    private final int tables;
    private final long memtableLimit;
    private final StoreLife lifecycle;
    private final Gate gate;
    private final RetainedMemtables retained = new RetainedMemtables();
    private final Object syncing = new Object();
    /** The lock that serializes commits and updates of {@link #layers}. */
    private final Object writing = new Object();

    private volatile Layers layers;
    private volatile long commit;
    private volatile @Nullable StorageException failure;
    /** The index of the last commit in the frozen layer. Guarded by {@link #syncing}. */
    private long frozenIndex;
    /** The time at which the last flush failed because the disk was full, or 0 if the last flush succeeded. */
    private volatile long fullSince;

    private volatile boolean failsWhenFull;

    /**
     * Creates a backend over a newly opened engine.
     *
     * @param name the store's name in messages
     * @param tables the number of tables
     * @param memtableLimit the memtable size limit, in heap bytes. If a commit makes the memtable exceed this limit,
     *     the commit syncs the store before it returns. Earlier memtables count toward the limit while open views use
     *     them.
     */
    public LayeredBackend(String name, BaseStore base, int tables, long memtableLimit) {
        this.name = name;
        this.base = base;
        this.tables = tables;
        this.memtableLimit = memtableLimit;
        this.lifecycle = new StoreLife(name, base.appliedIndex());
        this.gate = lifecycle.gate();
        this.layers = new Layers(new Memtable(tables), null, 0);
    }

    void checkTable(Table table) {
        if (table.ordinal() < 0 || table.ordinal() >= tables) {
            throw new IllegalArgumentException("not a table of this store: " + table);
        }
    }

    @Override
    public ReadView openView() {
        return openView(base::openView, RetainingView::new);
    }

    /** A read view. Unlike the write transaction, it may stay open during any number of flushes. */
    private final class RetainingView extends LayeredView {
        RetainingView(Layers seen, long at, BaseView view) {
            super(LayeredBackend.this, gate, seen, at, view);
            retained.viewOpened(seen);
        }

        @Override
        protected void release() {
            retained.viewClosed(super.layers);
            super.release();
        }
    }

    private interface Opener<T> {
        T open(Layers layers, long commit, BaseView view);
    }

    /**
     * Opens a view of the layers and the engine. This method first reads the layers, and then opens the engine's view.
     * If another thread freezes the memtable between these two steps, the view could mix two states, so the method
     * retries.
     */
    private <T> T openView(Supplier<BaseView> below, Opener<T> opener) {
        synchronized (gate) {
            while (true) {
                gate.check();
                Layers seen = layers;
                long at = commit;
                BaseView view = below.get();
                if (layers.generation() == seen.generation()) {
                    return opened(opener, seen, at, view);
                }
                view.close();
            }
        }
    }

    private static <T> T opened(Opener<T> opener, Layers seen, long at, BaseView view) {
        try {
            return opener.open(seen, at, view);
        } catch (RuntimeException e) {
            view.close();
            throw e;
        }
    }

    @Override
    public WriteTxn begin() {
        return lifecycle.begin(() -> openView(
                base::openWriterView,
                (seen, at, view) -> new LayeredWriteTxn(this, gate, seen, at, view, new PendingWrites(tables))));
    }

    /** Frees the writer slot when the write transaction ends. Called with the gate's monitor held. */
    void ended() {
        lifecycle.writerEnded();
    }

    /** Ends the transaction before any flush, because its view would keep the engine from reusing freed pages. */
    void commit(LayeredWriteTxn txn, long index) {
        long start = System.nanoTime();
        lifecycle.during(() -> {
            long bytes = txn.publish(index);
            // Without the subtraction, each slow reader could keep a full memtable of its own, and a few would fill the
            // heap.
            if (bytes > Math.max(memtableLimit - retained.bytes(), memtableLimit / MIN_LIMIT_DIVISOR)) {
                relieve(bytes);
            }
            return 0;
        });
        lifecycle.commits().since(start);
    }

    /** Adds a commit to the memtable. Returns the bytes that wait for a flush. */
    long add(PendingWrites writes, long index) {
        lifecycle.checkIndex(index);
        checkSound();
        synchronized (writing) {
            layers.active().add(writes, commit + 1);
            lifecycle.applied(index);
            commit++;
            Memtable waiting = fullSince == 0 ? null : layers.frozen();
            return layers.active().bytes() + (waiting == null ? 0 : waiting.bytes());
        }
    }

    /**
     * Flushes the memtable. If the disk is full, the data stays in the memtable, which may keep growing for a while.
     * Any of that data that is deleted and compacted before the next flush never needs disk space.
     */
    private void relieve(long bytes) {
        boolean tooLarge = bytes > MAX_MEMTABLES * memtableLimit;
        while (tooLarge || fullSince == 0 || System.nanoTime() - fullSince > TRY_AGAIN_NANOS) {
            try {
                flush();
                return;
            } catch (StorageException e) {
                if (e.kind() != StorageException.Kind.FULL) {
                    throw e;
                }
                if (!tooLarge) {
                    return;
                }
                if (failsWhenFull) {
                    failure = e;
                    throw e;
                }
                gate.check();
                LockSupport.parkNanos(this, TRY_AGAIN_NANOS);
            }
        }
    }

    @Override
    public boolean failWhenFull() {
        return lifecycle.during(() -> {
            failsWhenFull = true;
            base.failWhenFull();
            return true;
        });
    }

    private void checkSound() {
        StorageException before = failure;
        if (before != null) {
            throw new StorageException(before.kind(), "failed after an earlier error: " + before.getMessage(), before);
        }
    }

    @Override
    public long appliedIndex() {
        return lifecycle.appliedIndex();
    }

    @Override
    public long durableIndex() {
        return lifecycle.durableIndex();
    }

    @Override
    public long sync() {
        return lifecycle.sync(this::flush);
    }

    private long flush() {
        synchronized (syncing) {
            long start = System.nanoTime();
            checkSound();
            synchronized (writing) {
                Memtable waiting = layers.frozen();
                if (waiting == null) {
                    if (lifecycle.lastApplied() == lifecycle.lastDurable()
                            && layers.active().bytes() == 0) {
                        return lifecycle.lastApplied();
                    }
                    layers = layers.freeze();
                } else if (layers.active().bytes() > 0 || frozenIndex != lifecycle.lastApplied()) {
                    retained.retire(waiting);
                    retained.retire(layers.active());
                    layers = layers.freezeAgain(waiting);
                }
                frozenIndex = lifecycle.lastApplied();
            }
            apply(Objects.requireNonNull(layers.frozen()), frozenIndex);
            lifecycle.syncs().since(start);
            return frozenIndex;
        }
    }

    private void apply(Memtable frozen, long index) {
        try {
            base.apply(frozen, index);
            fullSince = 0;
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.FULL) {
                fullSince = System.nanoTime();
            } else {
                failure = e;
            }
            throw e;
        } catch (RuntimeException | Error e) {
            failure = new StorageException(StorageException.Kind.IO, name + ": " + e, e);
            throw e;
        }
        synchronized (writing) {
            retained.retire(frozen);
            layers = layers.thaw();
        }
        lifecycle.durable(index);
    }

    @Override
    public StorageStats stats() {
        return lifecycle.during(() -> {
            long disk = base.diskBytes();
            long used = Math.min(disk, base.inUseBytes());
            return new StorageStats(
                    disk,
                    used,
                    disk - used,
                    lifecycle.commits().count(),
                    lifecycle.commits().nanos(),
                    lifecycle.syncs().count(),
                    lifecycle.syncs().nanos(),
                    base.memoryBytes());
        });
    }

    @Override
    public int maxClientViews() {
        return base.maxClientViews();
    }

    @Override
    public boolean viewsRetainTooMuch() {
        return retained.bytes() > memtableLimit + memtableLimit / 2;
    }

    @Override
    public boolean wantsSync() {
        return layers.active().isWorthFlushing();
    }

    @Override
    public long skippedRecords() {
        return layers.active().skippedInStore();
    }

    @Override
    public long roomForDeletions() {
        return lifecycle.during(base::roomForDeletions);
    }

    @Override
    public long room() {
        return lifecycle.during(base::room);
    }

    @Override
    public void checkpoint(Path target) {
        lifecycle.during(() -> {
            synchronized (syncing) {
                flush();
                base.checkpoint(target);
            }
            return 0;
        });
    }

    @Override
    public void reclaim() {
        lifecycle.during(() -> {
            // The engine can release only the records whose deletions it has received.
            if (!flushIfItFits()) {
                // Earlier deletions may free enough space for the flush.
                base.reclaim();
                flush();
            }
            base.reclaim();
            return 0;
        });
    }

    private boolean flushIfItFits() {
        try {
            flush();
            return true;
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void close() {
        lifecycle.close(() -> {}, this::flushUnlessFailed, base::close);
    }

    private void flushUnlessFailed() {
        if (failure == null) {
            flush();
        }
    }
}
