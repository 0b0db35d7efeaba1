package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects from the revision log the keys of a range that have changed since a revision. */
final class ChangedKeys implements AutoCloseable {
    private static final int ROWS_PER_TURN = 16;

    /** If the keys need more memory, the collection never becomes complete. */
    private static final int MAX_BYTES = 128 << 10;

    private static final int BYTES_PER_ENTRY = 80;

    private final KeyRange range;
    private final long revision;
    private final int rowsPerTurn;
    private final int maxBytes;
    private final NavigableMap<byte[], Long> versions = new TreeMap<>(Arrays::compareUnsigned);
    private @Nullable Cursor log;
    private boolean on;
    private long bytes;

    ChangedKeys(StoreView view, KeyRange range, long revision) {
        this.range = range;
        this.revision = revision;
        rowsPerTurn = view.tuning().chunkRows(ROWS_PER_TURN);
        maxBytes = view.tuning().chunkBytes(MAX_BYTES);
        log = view.logAfter(revision);
    }

    /** Reads a few more rows, and returns true if the collection is complete. */
    boolean advance() {
        Cursor rows = log;
        if (rows == null) {
            return bytes <= maxBytes;
        }
        on = on || rows.first();
        for (int seen = 0; on && seen < rowsPerTurn && bytes <= maxBytes; seen++, on = rows.next()) {
            LogRow row = LogRow.read(rows.key(), rows.value());
            if (row.previous() <= revision
                    && range.contains(row.key())
                    && versions.putIfAbsent(row.key(), row.previous()) == null) {
                bytes += BYTES_PER_ENTRY + row.key().length;
            }
        }
        if (bytes > maxBytes) {
            versions.clear();
        } else if (on) {
            return false;
        }
        close();
        return bytes <= maxBytes;
    }

    /**
     * Returns the changed keys in a part of the range, each with the revision of its visible version. That is 0 if the
     * log shows the key as new. It may still have existed, if the store has {@link Orphans}.
     */
    NavigableMap<byte[], Long> within(KeyRange part) {
        byte[] to = part.to();
        return to == null ? versions.tailMap(part.from(), true) : versions.subMap(part.from(), true, to, false);
    }

    @Override
    public void close() {
        if (log != null) {
            log.close();
            log = null;
        }
    }
}
