package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/**
 * Tracks the total size of all versions of all keys. The total is the same on every member and backend.
 *
 * <p>Each change adds its size, and compaction subtracts the versions that it removes. The total is stored in the same
 * row as the revision, because every change writes that row anyway. If a store from an early release has no total, a
 * scan computes it. Updated under the store's writer lock.
 */
final class StoreSize {
    /** The space that a version takes in rows and pages, not counting its record and the two copies of its key. */
    private static final int VERSION_BYTES = 48;

    private static final int STORED_BYTES = 3 * Long.BYTES;

    private long bytes;
    private volatile boolean isKnown;
    private boolean isScanned;
    private volatile long shown;

    /** Returns the size of a version. A deletion has no record. */
    static long of(int keyBytes, int recordBytes) {
        return VERSION_BYTES + 2L * keyBytes + recordBytes;
    }

    /** Returns the size of the version at a cursor of the head or history table. */
    static long ofRow(Table table, Cursor row) {
        ByteBuffer key = row.key();
        int keyBytes = table == Tables.HEAD ? key.remaining() : HistoryKey.userKeyBytes(key);
        return of(keyBytes, row.value().remaining());
    }

    /** Returns the size, or -1 until it is known. Thread-safe. */
    long bytes() {
        return isKnown ? shown : -1;
    }

    /** Adds a positive or negative change. During a scan, accumulates the changes since the scan began. */
    void add(long change) {
        bytes += change;
        shown = bytes;
    }

    /** Loads the stored size, if it is valid for the last finished compaction. */
    void load(ReadView view, long compactedDone, boolean isNew) {
        ByteBuffer stored = StoreMeta.REVISION.get(view);
        boolean whole = false;
        bytes = 0;
        if (stored != null && stored.remaining() == STORED_BYTES) {
            int at = stored.position() + Long.BYTES;
            whole = stored.getLong(at + Long.BYTES) == compactedDone;
            bytes = whole ? stored.getLong(at) : 0;
        }
        shown = bytes;
        isKnown = whole || isNew;
        isScanned = false;
    }

    /** Writes the revision, followed by the size if it is known. */
    void write(WriteTxn txn, long revision, long compactedDone) {
        if (isKnown) {
            StoreMeta.REVISION.write(txn, revision, bytes, compactedDone);
        } else {
            StoreMeta.REVISION.write(txn, revision);
        }
    }

    /** Begins a scan. Later changes are added to its result. */
    void beginScan() {
        bytes = 0;
        isScanned = true;
    }

    /**
     * Adds the size that a scan found, unless the store was replaced during the scan. The scan must have read the state
     * as of {@link #beginScan}.
     */
    void endScan(long found) {
        if (isScanned) {
            add(found);
            isKnown = true;
        }
    }

    /** Sums the sizes of all versions in a view. Stops early if {@code isWanted} returns false. */
    static long scan(ReadView view, BooleanSupplier isWanted) {
        return scan(view, Tables.HEAD, isWanted) + scan(view, Tables.HISTORY, isWanted);
    }

    private static long scan(ReadView view, Table table, BooleanSupplier isWanted) {
        long sum = 0;
        try (Cursor rows = table == Tables.HEAD
                ? view.sweep(table, null, null)
                : History.of(view).sweep(null, null)) {
            for (boolean on = rows.first(); on && isWanted.getAsBoolean(); on = rows.next()) {
                sum += ofRow(table, rows);
            }
        }
        return sum;
    }
}
