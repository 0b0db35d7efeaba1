package dev.quoin.core.store;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Scans a past revision in the cheaper of two ways. A merge with the history table passes every key that was deleted
 * since the last compaction. A {@link RecentScan} must first read the revision log after the revision. Neither length
 * is known, so the merge begins, and reads the log at a fraction of its own cost. If the log ends first, a
 * {@link RecentScan} takes over.
 */
final class HistoryScan implements KeyScan {
    /** The number of keys that the merge passes in the history table between two turns in the log. */
    private static final int KEYS_PER_TURN = 64;

    private final StoreView view;
    private final KeyRange range;
    private final long revision;
    private final boolean descending;
    private final boolean once;
    private final ChangedKeys changed;
    private KeyScan scan;
    private long passed;

    /** The first key that the merge has not visited, if it has ended early. */
    private byte @Nullable [] stoppedAt;

    HistoryScan(StoreView view, KeyRange range, long revision, boolean descending, boolean once) {
        this.view = view;
        this.range = range;
        this.revision = revision;
        this.descending = descending;
        this.once = once;
        changed = new ChangedKeys(view, range, revision);
        scan = changed.advance() ? recent(range) : merge();
    }

    private KeyScan merge() {
        StoreView.Cursors cursors = view.cursorsAt(revision, once);
        return view.opened(
                descending
                        ? new DescendingScan(view, cursors, range, revision, false, this::mayVisit)
                        : new PastScan(view, cursors, range, revision, this::mayVisit));
    }

    private boolean mayVisit(byte[] key) {
        if (++passed % view.tuning().chunkRows(KEYS_PER_TURN) == 0 && changed.advance()) {
            stoppedAt = key;
        }
        return stoppedAt == null;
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
