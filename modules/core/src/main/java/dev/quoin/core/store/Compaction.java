package dev.quoin.core.store;

import dev.quoin.api.host.Clock;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;

/**
 * Removes compacted versions in small steps, so that other writes can run in between.
 *
 * <p>It scans only the revision log rows since the last compaction. Each row names the version that it superseded, and
 * a deletion before the compacted revision is removed entirely. Steps are idempotent, so a crash costs at most a rescan
 * from the last finished compaction.
 */
public final class Compaction {
    private final Store store;
    private final int rowsPerStep;
    private final Clock clock;
    private long stepBegan;
    private long stepNanos;

    /** The store's generation that {@link #position} belongs to. */
    private long generation;

    private byte[] position = Keys.EMPTY;
    private long upTo;
    /** True if a process exit interrupted this scan, so that some versions may already be removed. */
    private boolean isResumed;

    /** Creates a compactor that processes {@code rowsPerStep} revision log rows per step. */
    public Compaction(Store store, int rowsPerStep, Clock clock) {
        this.store = store;
        this.rowsPerStep = rowsPerStep;
        this.clock = clock;
        restart();
    }

    private void restart() {
        generation = store.generation();
        position = LogRow.lowerBound(Math.max(0, store.compactedDone()));
        isResumed = isPending();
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
        boolean done = store.removalStep(new Step());
        stepNanos = clock.nanoTime() - stepBegan;
        return done && !isPending();
    }

    /** Returns how long the last step blocked other writers, in nanoseconds. */
    public long stepNanos() {
        return stepNanos;
    }

    /** One step, run by the store inside a transaction. */
    final class Step {
        private long removedBytes;

        /** Returns the number of bytes by which the store shrank. */
        long removedBytes() {
            return removedBytes;
        }

        long upTo() {
            return upTo;
        }

        /** Runs the step, and returns true if all rows up to the compacted revision have been processed. */
        boolean run(WriteTxn txn) {
            stepBegan = clock.nanoTime();
            // The store can be replaced until the step holds the writer's lock, so its state is read only now.
            if (generation != store.generation()) {
                restart();
            }
            if (!isPending()) {
                upTo = store.compactedDone();
                return true;
            }
            upTo = store.compacted();
            try (Cursor rows = txn.cursor(Tables.LOG, position, LogRow.lowerBound(upTo + 1))) {
                boolean on = rows.first();
                for (int seen = 0; on && seen < rowsPerStep; seen++) {
                    LogRow row = LogRow.read(rows.key(), rows.value());
                    position = Keys.after(Keys.copy(rows.key()));
                    removeBefore(txn, row);
                    removeDeletion(txn, row);
                    on = rows.next();
                }
                if (!on) {
                    // The next compaction starts at this one's last revision, because deletions there were kept.
                    position = LogRow.lowerBound(upTo);
                    isResumed = false;
                }
                return !on;
            }
        }

        private void removeBefore(WriteTxn txn, LogRow row) {
            if (row.previous() != 0 && row.revision() > store.compactedDone()) {
                remove(txn, row.key(), row.previous(), row.previousBytes());
            }
        }

        private void removeDeletion(WriteTxn txn, LogRow row) {
            if (row.deletion() && row.revision() < upTo) {
                remove(txn, row.key(), row.revision(), 0);
            }
        }

        /** Removes a version. {@code recordBytes} is its length, or -1 if the log row does not record it. */
        private void remove(WriteTxn txn, byte[] key, long revision, int recordBytes) {
            byte[] history = HistoryKey.of(key, revision);
            if (recordBytes >= 0 && !isResumed) {
                removedBytes += StoreSize.of(key.length, recordBytes);
            } else {
                ByteBuffer version = txn.get(Tables.HISTORY, history);
                removedBytes += version == null ? 0 : StoreSize.of(key.length, version.remaining());
            }
            txn.delete(Tables.HISTORY, history);
            txn.delete(Tables.LOG, LogRow.key(revision, key));
        }
    }
}
