package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import java.util.function.BooleanSupplier;

/**
 * The number of keys with a prefix, and the {@linkplain StoreSize size} of all their versions.
 *
 * <p>Each figure is the sum of two parts. The writer counts the changes since {@link StoreUsage#track}. A scan by
 * {@link StoreUsage#measure} finds the usage before that, while writes continue. Invariant: a figure never exceeds the
 * true usage, and equals it once the scan is complete. A limit can therefore be enforced during the scan without
 * rejecting a write that fits. Any thread may read the figures.
 */
public final class PrefixUsage {
    private final byte[] prefix;
    private final Total bytes = new Total();
    private final Total keys = new Total();
    private volatile boolean isComplete;

    /** Written under the writer's lock. */
    volatile boolean isTracked;

    private static final class Total {
        /** The change in the open transaction. Guarded by the writer's lock. */
        long uncommitted;

        /** The committed change since tracking began. Written under the writer's lock. */
        volatile long changed;

        /** A lower bound of the usage when tracking began. Written by the scanning thread. */
        volatile long initial;

        /** The part of {@link #changed} that the scan's view contains. Used by the scanning thread. */
        long changedBeforeScan;

        @SuppressWarnings("NonAtomicVolatileUpdate") // The writer's lock is held.
        void commit() {
            if (uncommitted != 0) {
                changed += uncommitted;
                uncommitted = 0;
            }
        }

        void scanned(long found) {
            initial = Math.max(0, found - changedBeforeScan);
        }

        long value() {
            return Math.max(0, initial + changed);
        }
    }

    /** Creates the usage of a prefix. The array must not change afterwards. */
    public PrefixUsage(byte[] prefix) {
        this.prefix = prefix;
    }

    /** Returns an upper bound of the size that a put adds. */
    public static long maxSizeOf(int keyBytes, int valueBytes) {
        return StoreSize.of(keyBytes, KvRecord.MAX_OVERHEAD + keyBytes + valueBytes);
    }

    /** Returns true if a key has the prefix. */
    public boolean contains(byte[] key) {
        return Keys.startsWith(key, prefix);
    }

    public long bytes() {
        return bytes.value();
    }

    public long keys() {
        return keys.value();
    }

    /** Returns true once the figures are exact. */
    public boolean isComplete() {
        return isComplete;
    }

    void add(long addedBytes, int addedKeys) {
        bytes.uncommitted += addedBytes;
        keys.uncommitted += addedKeys;
    }

    void commit() {
        bytes.commit();
        keys.commit();
    }

    void discard() {
        bytes.uncommitted = 0;
        keys.uncommitted = 0;
    }

    /** Must be called under the writer's lock, together with opening the view for {@link #scan}. */
    void beginScan() {
        bytes.changedBeforeScan = bytes.changed;
        keys.changedBeforeScan = keys.changed;
    }

    /** Scans all versions of the keys. Stops early if {@code isWanted} returns false. */
    void scan(ReadView view, BooleanSupplier isWanted) {
        long foundBytes = 0;
        long foundKeys = 0;
        byte[] end = KeyRange.ofPrefix(prefix).to();
        try (Cursor rows = view.sweep(Tables.HEAD, prefix, end)) {
            for (boolean on = rows.first(); on && isWanted.getAsBoolean(); on = rows.next()) {
                foundBytes += StoreSize.ofRow(Tables.HEAD, rows);
                bytes.scanned(foundBytes);
                keys.scanned(++foundKeys);
            }
        }
        byte[] historyEnd = end == null ? null : HistoryKey.lowerBound(end);
        try (Cursor rows = History.of(view).sweep(HistoryKey.lowerBound(prefix), historyEnd)) {
            for (boolean on = rows.first(); on && isWanted.getAsBoolean(); on = rows.next()) {
                foundBytes += StoreSize.ofRow(Tables.HISTORY, rows);
                bytes.scanned(foundBytes);
            }
        }
        // Without any row, the loops have not accounted for the deletions since tracking began.
        bytes.scanned(foundBytes);
        keys.scanned(foundKeys);
        isComplete = isWanted.getAsBoolean();
    }
}
