package dev.quoin.core.store;

import dev.quoin.api.host.Clock;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes compacted versions in small steps, so that other writes can run in between.
 *
 * <p>Only the revision log rows since the last compaction are scanned. Each row identifies the version that it
 * superseded, and that version is removed. If the row records a deletion and its revision is below the compacted
 * revision, the deletion itself is removed as well. Steps are idempotent, so a crash costs at most a rescan from the
 * last finished compaction.
 *
 * <p>If a whole {@linkplain Generations generation} is compacted, its versions are not deleted one by one. Each counts
 * as removed once its revision log row is deleted, and the backend discards the generation after the last of them.
 *
 * <p>One compaction of a store from an earlier build also scans the history table for {@link Orphans}.
 *
 * <p>A compaction must be faster than the writes, or the history would grow without limit. Steps therefore grow with
 * the number of changes since the previous step.
 */
public final class Compaction {
    /** Limits a step with long keys. Each row causes up to 4 deletions, and the backend keeps the key of each. */
    private static final int KEY_BYTES_PER_STEP = 256 << 10;

    /** The rows that a compaction processes for each change that is written meanwhile. */
    private static final double ROWS_PER_CHANGE = 1.5;

    /** A step may have this many times its usual number of rows. */
    private static final int MAX_GROWTH = 20;

    private final Store store;
    private final int rowsPerStep;
    private final int bytesPerStep;
    private final Clock clock;
    private long stepBegan;
    private long stepNanos;

    private long lastRows;

    /** True between the first and the last step of a compaction. */
    private boolean isUnderWay;

    /** The store's number of replacements when {@link #position} was set. */
    private long replacements;

    private byte[] position = Keys.EMPTY;
    /**
     * Fixed until the compaction is finished. If a later one took over, it would miss the deletions at this revision
     * that the scan has passed and kept.
     */
    private long upTo;
    /** The next row of the history table to check for being an orphan. */
    private byte[] historyPosition = Keys.EMPTY;

    /** The first row of the dropped generations that the backend may not have discarded, or null if there is none. */
    private byte @Nullable [] discardFrom;

    /**
     * True if this scan resumes a compaction that a process exit interrupted. Some versions may then have been removed
     * already. Rows are processed in order, so that ends at the first superseded version that still exists.
     */
    private boolean isResumed;

    /** Creates a compactor that processes at least {@code rowsPerStep} revision log rows per step. */
    public Compaction(Store store, int rowsPerStep, Clock clock) {
        this.store = store;
        this.rowsPerStep = rowsPerStep;
        this.bytesPerStep = store.tuning().chunkBytes(KEY_BYTES_PER_STEP);
        this.clock = clock;
        restart();
    }

    private void restart() {
        replacements = store.replacements();
        position = LogRow.lowerBound(Math.max(0, store.compactedDone()));
        historyPosition = Keys.EMPTY;
        isUnderWay = false;
        isResumed = isPending();
        discardFrom = isResumed && store.generations() > 0 ? Generations.origin() : null;
    }

    /** Returns true if compacted versions remain to be removed. */
    public boolean isPending() {
        return store.compacted() > store.compactedDone();
    }

    /** Runs one step if work is pending, and returns true if none remains. */
    public boolean step() {
        if (!isPending()) {
            return true;
        }
        boolean done = commit(new Step());
        stepNanos = clock.nanoTime() - stepBegan;
        return done && !isPending();
    }

    /** Runs and commits a step between two batches. Returns true if the step has finished its compaction. */
    private boolean commit(Step step) {
        store.writer().lock();
        try (WriteTxn txn = store.backend().begin()) {
            store.usage().prefixes().discard();
            boolean done = step.run(txn);
            long doneUpTo = done ? upTo : store.compactedDone();
            store.usage().removed(txn, step.removedBytes);
            store.writeRevision(txn, store.revision(), doneUpTo);
            if (done) {
                StoreMeta.COMPACTED_DONE.write(txn, doneUpTo);
            }
            store.committed().commitRemoval(txn, doneUpTo, step.generations);
            store.usage().prefixes().commit();
            return done;
        } finally {
            store.writer().unlock();
        }
    }

    /** Returns how long the last step blocked other writers, in nanoseconds. */
    public long stepNanos() {
        return stepNanos;
    }

    /** Returns the number of revision log rows that the last step processed. */
    public long stepRows() {
        return lastRows;
    }

    /** Returns {@link #stepNanos} without the time for the rows that were added to keep pace with the writes. */
    public long baseStepNanos() {
        return stepNanos * rowsPerStep / Math.max(rowsPerStep, lastRows);
    }

    /** One step, which runs inside a transaction. */
    private final class Step {
        /** The number of bytes by which the store shrank. */
        private long removedBytes;

        private Generations generations = Generations.NONE;

        /** Runs the step, and returns true if all rows up to the compacted revision have been processed. */
        boolean run(WriteTxn txn) {
            stepBegan = clock.nanoTime();
            // Read the store's state only now that this step holds the writer's lock. Until the lock was taken, a
            // snapshot could have replaced the store.
            if (replacements != store.replacements()) {
                restart();
            }
            generations = store.committed().generations();
            if (!isPending()) {
                upTo = store.compactedDone();
                return true;
            }
            upTo = isUnderWay ? upTo : store.compacted();
            store.removals().begin(upTo);
            long changes = store.removals().takeChanges();
            long owedRows = isUnderWay ? (long) (ROWS_PER_CHANGE * changes) : 0;
            long maxRows = Math.clamp(owedRows, rowsPerStep, (long) MAX_GROWTH * rowsPerStep);
            lastRows = 0;
            isUnderWay = scanLog(txn, maxRows) || (Orphans.areDue(txn, upTo) && scanHistory(txn, maxRows));
            if (discardFrom != null) {
                discardFrom = txn.discard(Tables.HISTORY, discardFrom, generations.start(0), (int) maxRows);
                isUnderWay |= discardFrom != null;
            }
            if (!isUnderWay) {
                // The next compaction must scan this compaction's last revision again, because the deletions at that
                // revision were kept.
                position = LogRow.lowerBound(upTo);
                isResumed = false;
            }
            return !isUnderWay;
        }

        /** Processes some rows of the revision log, and returns true if more remain. */
        private boolean scanLog(WriteTxn txn, long maxRows) {
            try (Cursor rows = txn.cursor(Tables.LOG, position, LogRow.lowerBound(upTo + 1))) {
                boolean on = rows.first();
                for (int keyBytes = 0; on && lastRows < maxRows && keyBytes < bytesPerStep; lastRows++) {
                    LogRow row = LogRow.read(rows.key(), rows.value());
                    keyBytes += row.key().length;
                    position = Keys.after(Keys.copy(rows.key()));
                    dropGenerationsBefore(txn, row.revision());
                    removeBefore(txn, row);
                    removeDeletion(txn, row);
                    on = rows.next();
                }
                if (!on) {
                    dropGenerationsBefore(txn, upTo);
                }
                return on;
            }
        }

        private void dropGenerationsBefore(WriteTxn txn, long revision) {
            while (generations.oldestEndsBefore(revision)) {
                generations = generations.dropOldest(txn);
                discardFrom = discardFrom == null ? Generations.origin() : discardFrom;
            }
        }

        /** Removes the orphans among some rows of the history table, and returns true if more rows remain. */
        private boolean scanHistory(WriteTxn txn, long maxRows) {
            List<ByteBuffer> compacted = new ArrayList<>();
            boolean on;
            try (Cursor rows = txn.cursor(Tables.HISTORY, historyPosition.length == 0 ? null : historyPosition, null)) {
                on = rows.first();
                for (long bytes = 0; on && lastRows < maxRows && bytes < bytesPerStep; lastRows++) {
                    byte[] row = Keys.copy(rows.key());
                    byte[] key = HistoryKey.userKey(ByteBuffer.wrap(row));
                    bytes += row.length + rows.value().remaining();
                    if (HistoryKey.revision(rows.key()) > upTo) {
                        // Skip the retained history, so that writes cannot keep the scan from ending.
                        historyPosition = HistoryKey.of(key, upTo);
                        on = rows.seek(historyPosition);
                        continue;
                    }
                    if (rows.value().hasRemaining()) {
                        compacted.add(ByteBuffer.wrap(row));
                    }
                    historyPosition = Keys.after(row);
                    on = rows.next();
                }
            }
            for (ByteBuffer row : compacted) {
                byte[] key = HistoryKey.userKey(row);
                if (!Orphans.isNeededAfter(txn, key, HistoryKey.revision(row), upTo)) {
                    remove(txn, key, HistoryKey.revision(row), upTo, -1);
                }
            }
            if (!on) {
                Orphans.markAbsent(txn);
                historyPosition = Keys.EMPTY;
            }
            return on;
        }

        private void removeBefore(WriteTxn txn, LogRow row) {
            if (row.previous() != 0 && row.revision() > store.compactedDone()) {
                isResumed &= remove(txn, row.key(), row.previous(), row.revision(), row.previousBytes()) == 0;
            }
        }

        private void removeDeletion(WriteTxn txn, LogRow row) {
            if (row.deletion() && row.revision() < upTo) {
                remove(txn, row.key(), row.revision(), row.revision(), 0);
                store.index().removeOrphans(txn, row.key(), row.revision());
            }
        }

        /**
         * Removes a version that revision {@code writtenAt} moved to the history, and returns its size.
         * {@code recordBytes} is its length, or -1 if the log row does not record it.
         */
        private long remove(WriteTxn txn, byte[] key, long revision, long writtenAt, int recordBytes) {
            byte[] history = HistoryKey.of(key, revision);
            long bytes;
            if (recordBytes >= 0 && !isResumed) {
                bytes = StoreSize.of(key.length, recordBytes);
            } else {
                byte[] version = new History(txn, generations).get(key, revision, writtenAt);
                bytes = version == null ? 0 : StoreSize.of(key.length, version.length);
            }
            removedBytes += bytes;
            store.usage().prefixes().add(key, -bytes, 0);
            int part = generations.partOf(writtenAt, history);
            if (part == 0 && generations.oldestEndsBefore(upTo)) {
                generations = generations.drainOldest(txn);
            } else {
                txn.delete(Tables.HISTORY, generations.row(part, history));
            }
            store.index().remove(txn, key, revision);
            txn.delete(Tables.LOG, LogRow.key(revision, key));
            return bytes;
        }
    }
}
