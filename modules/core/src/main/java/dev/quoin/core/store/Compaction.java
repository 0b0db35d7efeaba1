package dev.quoin.core.store;

import dev.quoin.api.host.Clock;
import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;

/**
 * Removes what a compaction gave up, in small steps between which others write. It walks only the log's rows since the
 * last compaction: each row there names the version that it superseded, and a deletion before the compacted revision
 * leaves nothing. Steps are idempotent, so a crash costs at most a walk from the last finished compaction.
 */
public final class Compaction {
    private final Store store;
    private final int rowsAStep;
    private final Clock clock;
    private long stepBegan;
    private long stepNanos;

    /** The store's generation that {@link #position} belongs to. */
    private long generation;

    private byte[] position = Keys.EMPTY;
    private long upTo;
    /** A walk that was cut off by the end of the process: some of what it comes to is gone already. */
    private boolean isAgain;

    /** Removes in steps of some rows of the log. */
    public Compaction(Store store, int rowsAStep, Clock clock) {
        this.store = store;
        this.rowsAStep = rowsAStep;
        this.clock = clock;
        restart();
    }

    private void restart() {
        generation = store.generation();
        position = LogRow.lowerBound(Math.max(0, store.compactedDone()));
        isAgain = isPending();
    }

    /** Whether something is left to do. */
    public boolean isPending() {
        return store.compacted() > store.compactedDone();
    }

    /** Does a step if one is left; true when no more is. */
    public boolean step() {
        if (!isPending()) {
            return true;
        }
        boolean done = store.removalStep(new Step());
        stepNanos = clock.nanoTime() - stepBegan;
        return done && !isPending();
    }

    /** How long the last step kept others from writing, in nanoseconds. */
    public long stepNanos() {
        return stepNanos;
    }

    /** One step, run by the store inside a transaction. */
    final class Step {
        private long removedBytes;

        /** By how much the store became smaller. */
        long removedBytes() {
            return removedBytes;
        }

        long upTo() {
            return upTo;
        }

        /** True when all rows up to the compacted revision have been seen. */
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
                for (int seen = 0; on && seen < rowsAStep; seen++) {
                    LogRow row = LogRow.read(rows.key(), rows.value());
                    position = Keys.after(Keys.copy(rows.key()));
                    removeBefore(txn, row);
                    removeDeletion(txn, row);
                    on = rows.next();
                }
                if (!on) {
                    // The next compaction begins with the revision where this one ended: a deletion there was kept.
                    position = LogRow.lowerBound(upTo);
                    isAgain = false;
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

        /** @param recordBytes of the version, -1 where the log does not say it */
        private void remove(WriteTxn txn, byte[] key, long revision, int recordBytes) {
            byte[] history = HistoryKey.of(key, revision);
            if (recordBytes >= 0 && !isAgain) {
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
