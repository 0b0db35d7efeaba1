package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans a revision in descending key order. For a past revision, it merges the head and history tables as
 * {@link PastScan} does, but meets the versions of each key from the oldest to the newest.
 */
final class DescendingScan implements KeyScan {
    /** Skipping the versions of a key takes two seeks, each of which costs as much as several steps. */
    private static final int STEPS_BEFORE_SEEK = 8;

    private final StoreView owner;
    private final long revision;
    private final Predicate<byte[]> mayVisit;
    private final Cursor head;
    /** Null if the head table has the scanned revision. */
    private final @Nullable Cursor history;

    private final KvRecord fields = new KvRecord();
    private byte @Nullable [] headKey;
    private byte @Nullable [] historyKey;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private boolean isHeadVisited;
    private boolean begun;
    private boolean closed;

    /** Creates a scan that ends early if {@code mayVisit} refuses a key that has history rows. */
    DescendingScan(
            StoreView owner,
            StoreView.Cursors cursors,
            KeyRange range,
            long revision,
            boolean isHead,
            Predicate<byte[]> mayVisit) {
        this.mayVisit = mayVisit;
        this.owner = owner;
        this.revision = revision;
        head = cursors.open(Tables.HEAD, range.from(), range.to());
        history = isHead ? null : cursors.openHistory(range);
    }

    @Override
    public boolean next() {
        owner.requireNotRefused();
        if (!begun) {
            begun = true;
            headKey = head.last() ? Keys.copy(head.key()) : null;
            if (history != null) {
                moved(history, history.last());
            }
        }
        do {
            if (isHeadVisited) {
                headKey = head.previous() ? Keys.copy(head.key()) : null;
            }
            // Null compares as less than any key.
            int order = Arrays.compareUnsigned(headKey, historyKey);
            isHeadVisited = headKey != null && order >= 0;
            if (historyKey == null ? headKey == null : order <= 0 && !mayVisit.test(historyKey)) {
                return false;
            }
            ByteBuffer latest = isHeadVisited ? head.value() : null;
            boolean isVisible = latest != null && fields.read(latest).modRevision() <= revision;
            byte[] past = history != null && historyKey != null && order <= 0
                    ? pass(history, historyKey, !isVisible)
                    : Keys.EMPTY;
            record = latest != null && isVisible ? latest : ByteBuffer.wrap(past);
        } while (!record.hasRemaining());
        return true;
    }

    /** Moves past the rows of a key. Returns its visible version if one exists and is wanted, or else no bytes. */
    private byte[] pass(Cursor rows, byte[] key, boolean isWanted) {
        byte[] visible = Keys.EMPTY;
        for (int steps = 0; steps < STEPS_BEFORE_SEEK; steps++) {
            if (isWanted && HistoryKey.revision(rows.key()) <= revision) {
                visible = Keys.copy(rows.value());
            }
            moved(rows, rows.previous());
            if (!Arrays.equals(key, historyKey)) {
                return visible;
            }
        }
        if (isWanted && HistoryKey.revision(rows.key()) <= revision && rows.seek(HistoryKey.of(key, revision))) {
            visible = Keys.copy(rows.value());
        }
        moved(rows, rows.seekBefore(HistoryKey.lowerBound(key)));
        return visible;
    }

    private void moved(Cursor rows, boolean isOnRow) {
        historyKey = isOnRow ? HistoryKey.userKey(rows.key()) : null;
    }

    @Override
    public ByteBuffer record() {
        owner.requireNotRefused();
        return record;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            head.close();
            if (history != null) {
                history.close();
            }
            owner.scanClosed();
        }
    }
}
