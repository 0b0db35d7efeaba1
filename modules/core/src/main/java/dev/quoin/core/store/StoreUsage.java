package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

/**
 * The space that the store uses: in total, at its peak, and under each tracked prefix. The public methods are
 * thread-safe, and wait for the store's writer lock.
 */
public final class StoreUsage {
    private final Store store;
    private final StorageBackend backend;
    private final Lock writer;
    private final StoreSize size = new StoreSize();
    private final TrackedPrefixes prefixes = new TrackedPrefixes();

    /** The largest size before a compaction step, since the last defragmentation. */
    private final AtomicLong peakBytes = new AtomicLong();

    StoreUsage(Store store, StorageBackend backend, Lock writer) {
        this.store = store;
        this.backend = backend;
        this.writer = writer;
    }

    StoreSize size() {
        return size;
    }

    void loadPeak() {
        try (ReadView view = backend.openView()) {
            // Earlier releases did not store the peak, so the backend also estimates the space that was freed.
            peakBytes.set(Math.max(
                    StoreMeta.PEAK.read(view, 0), size.bytes() + backend.stats().reclaimableBytes()));
        }
    }

    /** Subtracts the bytes that a compaction step removes. Called under the writer's lock. */
    void removed(WriteTxn txn, long bytes) {
        StoreMeta.PEAK.write(txn, peakBytes.accumulateAndGet(size.bytes(), Math::max));
        size.add(-bytes);
    }

    long peakBytes() {
        return peakBytes.get();
    }

    /** Records that no freed space is left to reclaim; see {@link DatabaseSize}. Thread-safe. */
    public void defragmented() {
        writer.lock();
        try {
            peakBytes.set(0);
            Store.defragmented(backend);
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
            scanned = store.replacements();
            view = backend.openView();
            size.beginScan();
        } finally {
            writer.unlock();
        }
        try (view) {
            long found = StoreSize.scan(view, () -> store.replacements() == scanned && isWanted.getAsBoolean());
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
     * invalid once it has been left out, or once the content has been {@linkplain Store#replace replaced}.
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
}
