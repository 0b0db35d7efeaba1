package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.support.PendingWrites;
import dev.quoin.backend.support.StoreLife;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Commits a transaction's writes to RocksDB as one batch, with the WAL disabled. */
final class CommitPath {
    private static final long TRY_AGAIN_NANOS = 100_000_000L;

    /** The deferred compactions after which a write stall counts as permanent. RocksDB retries one every second. */
    private static final int MAX_DEFERRALS = 5;

    private final RocksdbStore store;
    private final StoreLife lifecycle;
    private final Snapshots snapshots;
    private final DiscardedRanges discards;
    private final WriteOptions options;
    /** Makes RocksDB reject a write during a write stall, which it would otherwise wait out in native code. */
    private final WriteOptions withoutStall;

    private final DiskSpaceGuard diskSpace;
    private final Runnable flush;
    private final LongKeyMode longKeys;
    /** Total bytes committed. Updated only by the writer thread. */
    private volatile long committed;

    private volatile long flushed;
    private volatile boolean failsWhenFull;

    /** Creates the commit path. {@code flush} must make all committed writes durable. */
    CommitPath(
            RocksdbStore store,
            StoreLife lifecycle,
            Snapshots snapshots,
            DiscardedRanges discards,
            DiskSpaceGuard diskSpace,
            Runnable flush,
            NativeObjects natives) {
        this.diskSpace = diskSpace;
        this.flush = flush;
        this.store = store;
        this.longKeys = new LongKeyMode(store);
        this.lifecycle = lifecycle;
        this.snapshots = snapshots;
        this.discards = discards;
        this.options = natives.add(new WriteOptions().setDisableWAL(true).setMemtableInsertHintPerBatch(true));
        this.withoutStall = natives.add(new WriteOptions(options).setNoSlowdown(true));
    }

    LongKeyMode longKeys() {
        return longKeys;
    }

    /** Stops commits from waiting for free space. */
    void failWhenFull() {
        failsWhenFull = true;
    }

    void commit(PendingWrites pending, List<DiscardedRanges.KeyRange> discarded, long index) {
        lifecycle.checkIndex(index);
        try (WriteBatch batch = new BatchWriter(store.families()).write(pending, index)) {
            discards.add(batch, discarded);
            long start = System.nanoTime();
            if (failsWhenFull) {
                writeOrFail(batch);
            } else {
                write(batch);
            }
            lifecycle.applied(index);
            snapshots.retire();
            discards.committed(discarded);
            lifecycle.commits().since(start);
            long total = committed + batch.getDataSize(); // No race: only the writer thread updates it.
            committed = total;
        } catch (RocksDBException e) {
            throw Errors.ofWrite(store.directory(), e);
        }
        if (committed - flushed > diskSpace.maxUnflushed()) {
            // Advance the counter even if the flush fails on a full disk. The next attempt then happens only after
            // another maxUnflushed() bytes have been committed.
            flushed = committed;
            flush();
        }
    }

    /** Returns the total bytes committed. May be called from any thread. */
    long committed() {
        return committed;
    }

    /** Records that commits up to the given byte count are on disk. May be called from any thread. */
    void flushed(long bytes) {
        flushed = Math.max(flushed, bytes);
    }

    /**
     * Flushes the memtables, and ignores a failure caused by a full disk. After such a failure, the data stays in the
     * memtables until the next flush. Any of that data that is deleted and compacted in the meantime never needs disk
     * space.
     */
    private void flush() {
        try {
            flush.run();
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
        }
    }

    /**
     * Writes a batch, retrying while the disk is full. After a flush fails for lack of space, RocksDB rejects writes
     * until it has retried the flush successfully.
     */
    private void write(WriteBatch batch) throws RocksDBException {
        while (true) {
            try {
                store.db().write(options, batch);
                return;
            } catch (RocksDBException e) {
                if (Errors.ofWrite(store.directory(), e).kind() != StorageException.Kind.FULL) {
                    throw e;
                }
                lifecycle.gate().check();
                LockSupport.parkNanos(this, TRY_AGAIN_NANOS);
            }
        }
    }

    /**
     * Writes a batch, or throws if the disk is full. A write stall lasts until a compaction has run, which never
     * happens if it does not fit. RocksDB counts each deferred compaction as a background error.
     */
    private void writeOrFail(WriteBatch batch) throws RocksDBException {
        long errors = backgroundErrors();
        // RocksDB charges each rejected attempt to its rate limit, so frequent ones would turn a slowdown into a stop.
        for (long pause = TRY_AGAIN_NANOS / 10;
                !writeUnlessStalled(batch);
                pause = Math.min(2 * pause, 20 * TRY_AGAIN_NANOS)) {
            if (backgroundErrors() - errors >= MAX_DEFERRALS) {
                throw new StorageException(
                        StorageException.Kind.FULL,
                        store.directory() + ": No space left on device: a necessary compaction does not fit");
            }
            lifecycle.gate().check();
            LockSupport.parkNanos(this, pause);
        }
    }

    private boolean writeUnlessStalled(WriteBatch batch) throws RocksDBException {
        try {
            store.db().write(withoutStall, batch);
            return true;
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw e;
            }
            return false;
        }
    }

    private long backgroundErrors() throws RocksDBException {
        return store.db().getLongProperty("rocksdb.background-errors");
    }

    /**
     * Throws while RocksDB is recovering from a failed flush. Each flush that is requested meanwhile fails and occupies
     * the background thread for a second. The recovery waits for that thread, so retries would starve it.
     */
    void requireWritable() throws RocksDBException {
        if (backgroundErrors() > 0) {
            try (WriteBatch nothing = new WriteBatch()) {
                if (failsWhenFull) {
                    writeUnlessStalled(nothing);
                } else {
                    store.db().write(options, nothing);
                }
            }
        }
    }

    /** Called when the transaction ends, whether or not it committed. */
    void ended() {
        lifecycle.writerEnded();
    }
}
