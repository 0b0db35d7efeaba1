package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans a past revision by merging the history table with the head versions that already existed at that revision. Both
 * tables are sorted by user key, so each is traversed once. The scan seeks in the history table only for keys that have
 * many history rows.
 */
final class PastScan implements KeyScan {
    /** A seek visits every sorted run of the backend, so it costs as much as several steps. */
    private static final int STEPS_BEFORE_SEEK = 3;

    private final StoreView owner;
    private final long revision;
    private final Predicate<byte[]> mayVisit;
    private final Cursor head;
    private final Cursor history;
    private final KvRecord headRecord = new KvRecord();
    private byte @Nullable [] headKey;
    private byte @Nullable [] historyKey;
    private long historyRevision;
    private ByteBuffer record = ByteBuffer.allocate(0);
    private boolean begun;
    private boolean closed;
    /**
     * True if the current record points into the head cursor's buffer. The head cursor must then not move until the
     * record is consumed.
     */
    private boolean headHeld;

    /** The key of the current record if that record points into the history cursor's buffer, or else null. */
    private byte @Nullable [] historyHeld;

    /** Creates a scan that ends early if {@code mayVisit} refuses a key that has history rows. */
    PastScan(StoreView owner, StoreView.Cursors cursors, KeyRange range, long revision, Predicate<byte[]> mayVisit) {
        this.mayVisit = mayVisit;
        this.owner = owner;
        this.revision = revision;
        head = cursors.open(Tables.HEAD, range.from(), range.to());
        history = cursors.openHistory(range);
    }

    @Override
    public boolean next() {
        owner.requireNotRefused();
        step();
        while (headKey != null || historyKey != null) {
            int order = headKey == null ? 1 : historyKey == null ? -1 : Arrays.compareUnsigned(headKey, historyKey);
            if (order >= 0 && !mayVisit.test(Objects.requireNonNull(historyKey))) {
                return false;
            }
            if (order <= 0 ? tryHead() : tryHistory()) {
                return true;
            }
        }
        return false;
    }

    private void step() {
        if (!begun) {
            begun = true;
            headKey = head.first() ? Keys.copy(head.key()) : null;
            historyMoved(history.first());
        } else if (headHeld) {
            headHeld = false;
            advanceHead();
        } else if (historyHeld != null) {
            skipHistory(historyHeld);
            historyHeld = null;
        }
    }

    /** Handles the case that the head cursor has the smallest key. That key may also have history rows. */
    private boolean tryHead() {
        byte[] key = Objects.requireNonNull(headKey);
        record = head.value();
        if (headRecord.read(record).modRevision() <= revision) {
            headHeld = true;
            if (Arrays.equals(key, historyKey)) {
                skipHistory(key);
            }
            return true;
        }
        advanceHead();
        return Arrays.equals(key, historyKey) && tryHistory();
    }

    /**
     * Handles the case that the history cursor has the smallest key, and that key has no head version at or before the
     * scanned revision.
     */
    private boolean tryHistory() {
        byte[] key = historyKey;
        if (key == null) {
            return false;
        }
        advanceHistory(key, revision);
        boolean alive = false;
        if (Arrays.equals(key, historyKey)) {
            record = history.value();
            alive = record.hasRemaining();
        }
        if (alive) {
            historyHeld = key;
        } else {
            skipHistory(key);
        }
        if (Arrays.equals(key, headKey)) {
            advanceHead();
        }
        return alive;
    }

    private void advanceHead() {
        headKey = head.next() ? Keys.copy(head.key()) : null;
    }

    private void skipHistory(byte[] key) {
        // No version has revision 0.
        advanceHistory(key, 0);
    }

    /** Moves the history cursor past the rows of a key that are newer than a revision. */
    private void advanceHistory(byte[] key, long newest) {
        for (int steps = 0; Arrays.equals(key, historyKey) && historyRevision > newest; steps++) {
            historyMoved(steps < STEPS_BEFORE_SEEK ? history.next() : history.seek(HistoryKey.of(key, newest)));
        }
    }

    private void historyMoved(boolean isOnRow) {
        historyKey = null;
        if (isOnRow) {
            ByteBuffer row = history.key();
            historyKey = HistoryKey.userKey(row);
            historyRevision = HistoryKey.revision(row);
        }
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
            history.close();
            owner.scanClosed();
        }
    }
}
