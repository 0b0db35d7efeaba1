package dev.quoin.backend.support;

import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle state that every open store needs. This class holds the gate for the store's views, the applied and
 * durable indexes, and the commit and sync meters. It also enforces that there is only one writer, and keeps the store
 * from closing during a call.
 *
 * <p>Views and transactions are {@link Guarded} by the gate. All other calls on a store run inside {@link #during}.
 */
public final class StoreLife {
    private final Gate gate;
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
    private final Meter commits = new Meter();
    private final Meter syncs = new Meter();
    private volatile long appliedIndex;
    private volatile long durableIndex;
    private @Nullable WriteTxn writer;
    /** True if the last sync reported a full disk to the caller. */
    private volatile boolean reportedFull;

    /**
     * Creates the state for a newly opened store.
     *
     * @param store the name of the store in error messages, such as its directory
     * @param index the applied index at open, which is also the durable index
     */
    public StoreLife(String store, long index) {
        gate = new Gate(store);
        appliedIndex = index;
        durableIndex = index;
    }

    /** Returns the gate that guards the views of this store. */
    public Gate gate() {
        return gate;
    }

    /** Returns the commit meter. */
    public Meter commits() {
        return commits;
    }

    /** Returns the sync meter. */
    public Meter syncs() {
        return syncs;
    }

    /**
     * Opens the store's single write transaction.
     *
     * @param opener creates the transaction; runs under the gate's monitor
     * @throws IllegalStateException if a write transaction is already open
     */
    public WriteTxn begin(Supplier<? extends WriteTxn> opener) {
        synchronized (gate) {
            gate.check();
            if (writer != null) {
                throw new IllegalStateException("a write transaction is already open");
            }
            WriteTxn opened = opener.get();
            writer = opened;
            return opened;
        }
    }

    /** Frees the writer slot. Must be called under the gate's monitor when the transaction ends. */
    public void writerEnded() {
        writer = null;
    }

    /**
     * Validates the index of a commit.
     *
     * @throws IllegalArgumentException if it is less than the index of the previous commit
     */
    public void checkIndex(long index) {
        if (index < appliedIndex) {
            throw new IllegalArgumentException(
                    "applied index " + index + " is less than the previous applied index " + appliedIndex);
        }
    }

    /** Sets the index of the last commit. */
    public void applied(long index) {
        appliedIndex = index;
    }

    /** Advances the durable index. The durable index never decreases. */
    public synchronized void durable(long index) {
        durableIndex = Math.max(durableIndex, index);
    }

    /** Returns the index of the last commit. Throws if the store is closed. */
    public long appliedIndex() {
        gate.check();
        return appliedIndex;
    }

    /** Returns the index of the last durable commit. Throws if the store is closed. */
    public long durableIndex() {
        gate.check();
        return durableIndex;
    }

    /** Returns the index of the last commit, even while the store is closing. */
    public long lastApplied() {
        return appliedIndex;
    }

    /** Returns the index of the last durable commit, even while the store is closing. */
    public long lastDurable() {
        return durableIndex;
    }

    /** Runs a call and keeps the store from closing until it returns. Throws if the store is closed. */
    public <T> T during(Supplier<T> call) {
        closeLock.readLock().lock();
        try {
            gate.check();
            return call.get();
        } finally {
            closeLock.readLock().unlock();
        }
    }

    /** Runs a sync as a {@linkplain #during guarded call}, and records whether it failed on a full disk. */
    public long sync(Supplier<Long> flush) {
        try {
            long durable = during(flush);
            reportedFull = false;
            return durable;
        } catch (StorageException e) {
            reportedFull = e.kind() == StorageException.Kind.FULL;
            throw e;
        }
    }

    private void flushAtEnd(Runnable flush) {
        try {
            flush.run();
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL || !reportedFull) {
                throw e;
            }
        }
    }

    /**
     * Closes the store: ends its views, waits for running calls, flushes, and frees its resources. Idempotent.
     *
     * @param interrupt cancels running calls; runs before the wait
     * @param flush makes the last commits durable; a full-disk error is ignored if the last sync already reported one
     * @param free frees the store's resources; runs even if the flush fails
     */
    public void close(Runnable interrupt, Runnable flush, Runnable free) {
        if (!gate.close()) {
            return;
        }
        interrupt.run();
        closeLock.writeLock().lock();
        try {
            flushAtEnd(flush);
        } finally {
            try {
                free.run();
            } finally {
                closeLock.writeLock().unlock();
            }
        }
    }
}
