package dev.quoin.core.store;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Scans a past revision in the cheaper of two ways. A merge with the history table passes every key that was deleted
 * since the last compaction. A {@link RecentScan} must first read the revision log after the revision. Neither length
 * is known, so the merge begins, and reads the log at a fraction of its own cost. If the log ends first, a
 * {@link RecentScan} takes over.
 *
 * <p>Each key that the merge passes without a result earns further rows of the log, of about the same cost. They are
 * read only once they are likely to reach the end of the log. A scan of live keys, or of a revision that is very old,
 * therefore does not pay for them, and no scan costs much more than twice the cheaper way.
 */
final class HistoryScan implements KeyScan {
    /** The number of keys that the merge passes in the history table between two turns in the log. */
    private static final int KEYS_PER_TURN = 64;

    private static final int ROWS_PER_TURN = 16;

    /** The number of log rows that cost as much to skip as a deleted key in the history table. */
    private static final int ROWS_PER_DELETED_KEY = 4;

    private final StoreView view;
    private final KeyRange range;
    private final long revision;
    private final boolean descending;
    private final boolean once;
    private final ChangedKeys changed;
    private KeyScan scan;
    private long passed;

    /** True if the merge has already passed a key in its search for the next record. */
    private boolean isSearching;

    private long earnedRows;

    /** The first key that the merge has not visited, if it has ended early. */
    private byte @Nullable [] stoppedAt;

    HistoryScan(StoreView view, KeyRange range, long revision, boolean descending, boolean once) {
        this.view = view;
        this.range = range;
        this.revision = revision;
        this.descending = descending;
        this.once = once;
        changed = new ChangedKeys(view, range, revision);
        scan = readLog() ? recent(range) : merge();
    }

    private KeyScan merge() {
        StoreView.Cursors cursors = view.cursorsAt(revision, once);
        return view.opened(
                descending
                        ? new DescendingScan(view, cursors, range, revision, false, this::mayVisit)
                        : new PastScan(view, cursors, range, revision, this::mayVisit));
    }

    private boolean mayVisit(byte[] key) {
        earnedRows += isSearching ? ROWS_PER_DELETED_KEY : 0;
        isSearching = true;
        if (++passed % view.tuning().chunkRows(KEYS_PER_TURN) == 0 && readLog()) {
            stoppedAt = key;
        }
        return stoppedAt == null;
    }

    /** Takes a turn in the log, and returns true if all changed keys are known. */
    private boolean readLog() {
        long spent = earnedRows >= changed.unreadRows() ? earnedRows : 0;
        earnedRows -= spent;
        return changed.advance(view.tuning().chunkRows(ROWS_PER_TURN) + spent);
    }

    private KeyScan recent(KeyRange part) {
        return view.opened(new RecentScan(
                view,
                view.cursors(once).open(Tables.HEAD, part.from(), part.to()),
                changed.within(part),
                revision,
                descending));
    }

    @Override
    public boolean next() {
        isSearching = false;
        if (scan.next()) {
            return true;
        }
        byte[] key = stoppedAt;
        if (key == null) {
            return false;
        }
        stoppedAt = null;
        KeyScan merge = scan;
        scan = recent(
                descending ? new KeyRange(range.from(), Keys.after(key), false) : new KeyRange(key, range.to(), false));
        merge.close();
        return scan.next();
    }

    @Override
    public ByteBuffer record() {
        return scan.record();
    }

    @Override
    public void close() {
        changed.close();
        scan.close();
    }
}
