package dev.quoin.backend.rocksdb;

import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/**
 * Reads RocksDB's count of the tombstones that the iterators of one thread have skipped. The count is in that thread's
 * native memory, so no other thread may use the counter. A virtual thread can outlive its carrier, and counts nothing.
 */
final class SkipCounter {
    private static final ThreadLocal<SkipCounter> OF_THREAD = new ThreadLocal<>();

    private final Thread owner = Thread.currentThread();
    private final PerfContext counts;
    private boolean isEnabled;
    private long seen;

    private SkipCounter(RocksDB db) {
        counts = db.getPerfContext();
        db.setPerfLevel(PerfLevel.DISABLE);
    }

    /** Returns the counter of the current thread. */
    static SkipCounter of(RocksDB db) {
        SkipCounter counter = OF_THREAD.get();
        if (counter == null) {
            counter = new SkipCounter(db);
            OF_THREAD.set(counter);
        }
        return counter;
    }

    boolean isOfCurrentThread() {
        return owner.equals(Thread.currentThread());
    }

    /** Enables or disables all of RocksDB's counters on this thread. They slow down lookups and writes. */
    void setEnabled(RocksDB db, boolean enabled) {
        if (isEnabled != enabled) {
            isEnabled = enabled;
            db.setPerfLevel(enabled ? PerfLevel.ENABLE_COUNT : PerfLevel.DISABLE);
        }
    }

    /** Returns the number of tombstones that were skipped since the last call. */
    long take() {
        if (owner.isVirtual()) {
            return 0;
        }
        long before = seen;
        seen = counts.getInternalDeleteSkippedCount();
        return Math.max(0, seen - before);
    }
}
