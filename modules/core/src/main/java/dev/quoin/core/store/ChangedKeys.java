package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects from the revision log the keys of a range that have changed since a revision. */
final class ChangedKeys implements AutoCloseable {
    /** If the keys need more memory, the collection never becomes complete. */
    private static final int MAX_BYTES = 128 << 10;

    private static final int BYTES_PER_ENTRY = 80;

    private final KeyRange range;
    private final long revision;
    private final long lastRevision;
    private final int maxBytes;

    /** False if a key that the log shows as new may have existed before. */
    private final boolean skipsCreations;

    private final NavigableMap<byte[], Long> versions = new TreeMap<>(Arrays::compareUnsigned);

    /** Once {@link #on}, the cursor is on a row that has not been collected. */
    private @Nullable Cursor log;

    private boolean on;
    private long readRows;
    private long bytes;

    /** The revision that the log has been read up to. */
    private long reached;

    /** The mean number of rows of the revisions that have been read completely. */
    private long rowsPerRevision = 1;

    ChangedKeys(StoreView view, KeyRange range, long revision) {
        this.range = range;
        this.revision = revision;
        reached = revision;
        lastRevision = view.revision();
        maxBytes = view.tuning().chunkBytes(MAX_BYTES);
        skipsCreations = Orphans.areAbsent(view.backend());
        log = view.logAfter(revision);
    }

    /** Estimates the number of unread rows from the mean size of the revisions so far. */
    long unreadRows() {
        return (lastRevision - reached) * rowsPerRevision;
    }

    /** Reads up to {@code maxRows} more rows, and returns true if the collection is complete. */
    boolean advance(long maxRows) {
        Cursor rows = log;
        if (rows == null) {
            return bytes <= maxBytes;
        }
        on = on || rows.first();
        long end = readRows + maxRows;
        while (on && readRows < end && bytes <= maxBytes) {
            collect(rows);
            on = rows.nextValues(value -> ++readRows < end && !mayBeFirstChange(value));
        }
        if (bytes > maxBytes) {
            versions.clear();
        } else if (on) {
            reach(LogRow.revision(rows.key()));
            return false;
        }
        close();
        return bytes <= maxBytes;
    }

    private void reach(long current) {
        long completed = current - revision - 1;
        if (current > reached && completed > 0) {
            rowsPerRevision = Math.ceilDiv(readRows, completed);
        }
        reached = current;
    }

    /** Returns false if a row cannot have superseded a version that is visible at the revision. */
    private boolean mayBeFirstChange(ByteBuffer rowValue) {
        long previous = LogRow.peekPrevious(rowValue);
        return previous == LogRow.CREATED ? !skipsCreations : previous <= revision;
    }

    private void collect(Cursor rows) {
        if (mayBeFirstChange(rows.value())) {
            LogRow row = LogRow.read(rows.key(), rows.value());
            if (range.contains(row.key()) && versions.putIfAbsent(row.key(), row.previous()) == null) {
                bytes += BYTES_PER_ENTRY + row.key().length;
            }
        }
    }

    /**
     * Returns the changed keys in a part of the range, each with the revision of its visible version. That is 0 if the
     * log shows the key as new. It may still have existed, if the store has {@link Orphans}. In other stores, new keys
     * are omitted.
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
