package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageException;
import dev.quoin.core.tuning.Tuning;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the changes of one revision in the order in which they were made. Uses a bounded amount of memory.
 *
 * <p>The revision log sorts the rows of a revision by key, not by their position within the revision. However, each
 * operation of a request changes its keys in ascending order. The rows therefore form runs: sequences of adjacent rows
 * with consecutive positions. The number of runs is proportional to the number of operations, not to the number of
 * keys. A first pass finds the runs, and the iteration then reads the runs again in order of position. The first pass
 * keeps the first few rows in memory, so that a small revision is read only once.
 *
 * <p>Used by one thread at a time. After {@link #close}, iteration can continue on another view.
 */
public final class RevisionChanges implements AutoCloseable {
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int ROW_OVERHEAD = 100;
    private static final Comparator<Run> BY_POSITION = Comparator.comparingInt(run -> run.sub);

    private final List<Run> runs = new ArrayList<>();
    private final int bufferBytes;
    private long revision;

    /**
     * The index of the current run. {@code returned} counts the rows that have been returned from this run.
     * {@code lastKey} is the key of the last returned row.
     */
    private int current;

    private int returned;
    private byte[] lastKey = Keys.EMPTY;

    /** Positioned on the row that was returned last, if {@link #isPositioned}. */
    private @Nullable Cursor cursor;

    private boolean isPositioned;

    /** Adjacent rows with consecutive positions. */
    private static final class Run {
        final int sub;
        final Change.Kind kind;
        /**
         * The run's single row, if that row is kept in memory. Null if the run must be read again from the revision
         * log.
         */
        final @Nullable LogRow buffered;

        final byte[] firstKey;
        int length = 1;

        Run(Change first, boolean buffer) {
            this.sub = first.sub();
            this.kind = first.kind();
            this.buffered = buffer ? first.row() : null;
            this.firstKey = first.row().key();
        }
    }

    /** Creates an iteration that has no changes until a revision is {@linkplain #load loaded}. */
    public RevisionChanges(Tuning tuning) {
        bufferBytes = tuning.chunkBytes(BUFFER_BYTES);
    }

    /** Prepares to iterate over the changes that a revision made within a key range. */
    public static RevisionChanges of(StoreView view, long revision, KeyRange range) {
        RevisionChanges changes = new RevisionChanges(view.tuning());
        byte[] to = range.to();
        try (Cursor rows = view.backend()
                .sweep(
                        Tables.LOG,
                        LogRow.key(revision, range.from()),
                        to == null ? LogRow.lowerBound(revision + 1) : LogRow.key(revision, to))) {
            if (rows.first()) {
                changes.load(rows);
            }
        }
        return changes;
    }

    /**
     * Prepares to iterate over a revision. The cursor must be on the revision's first row, and is moved past its last
     * row.
     *
     * @return true if the cursor is then on a row of a later revision
     */
    public boolean load(Cursor rows) {
        runs.clear();
        rewind();
        // A backend may copy the key or the value on each call.
        ByteBuffer key = rows.key();
        revision = LogRow.revision(key);
        Run last = null;
        long bytes = 0;
        boolean on;
        do {
            ByteBuffer value = rows.value();
            LogRow row = LogRow.read(key, value);
            bytes += ROW_OVERHEAD + key.remaining() + value.remaining();
            boolean buffer = bytes <= bufferBytes;
            for (Change change : row.changes()) {
                if (change.kind() != Change.Kind.LAST) {
                    runs.add(new Run(change, buffer));
                } else if (last != null && last.buffered == null && last.sub + last.length == row.sub()) {
                    last.length++;
                } else {
                    last = new Run(change, buffer);
                    runs.add(last);
                }
            }
            on = rows.next();
            key = on ? rows.key() : key;
        } while (on && LogRow.revision(key) == revision);
        runs.sort(BY_POSITION);
        return on;
    }

    /** Returns the revision that was loaded last. */
    long revision() {
        return revision;
    }

    /** Restarts the iteration at the first change. */
    public void rewind() {
        current = 0;
        returned = 0;
        isPositioned = false;
    }

    /** Returns the next change, or null after the last one. All calls must pass the same view until {@link #close}. */
    public @Nullable Change next(StoreView view) {
        if (current == runs.size()) {
            return null;
        }
        Run run = runs.get(current);
        LogRow row = run.buffered == null ? read(view, run) : run.buffered;
        lastKey = row.key();
        if (++returned == run.length) {
            current++;
            returned = 0;
            isPositioned = false;
        }
        return new Change(row, run.kind);
    }

    private LogRow read(StoreView view, Run run) {
        if (cursor == null) {
            cursor = view.backend().sweep(Tables.LOG, null, null);
        }
        boolean on = isPositioned
                ? cursor.next()
                : cursor.seek(LogRow.key(revision, returned == 0 ? run.firstKey : Keys.after(lastKey)));
        LogRow row = on ? LogRow.read(cursor.key(), cursor.value()) : null;
        if (row == null || row.revision() != revision) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT, "a log table row is missing at revision " + revision);
        }
        isPositioned = true;
        return row;
    }

    /** Releases the cursor on the current view, and keeps the position. */
    @Override
    public void close() {
        isPositioned = false;
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }
}
