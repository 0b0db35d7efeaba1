package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.tuning.Tuning;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain KvRecord outline} of every version, so that reads can list, count, filter and sort keys without
 * reading values. Each member decides for itself whether to build it, and no result depends on it.
 *
 * <p>The rows are those of a history table, under a prefix in the meta table. Earlier releases carry them along, but do
 * not update them. The index is therefore valid only if {@link StoreMeta#INDEXED} equals {@link StoreMeta#REVISION},
 * which changes with every write and every removed version. An invalid index is cleared and built again.
 *
 * <p>Changed only under the store's writer lock.
 */
final class VersionIndex {
    private static final Logger LOG = LoggerFactory.getLogger(VersionIndex.class);

    /** Sorts after all other rows of the meta table, whose names are ASCII. */
    private static final byte PREFIX = (byte) 0xFF;

    /** A store with a longer key has no index, because a row has two copies of its key. */
    private static final int MAX_KEY_BYTES = 16 << 10;

    private static final int STEP_BYTES = 256 << 10;

    /** The index is built if the records are at least this many times as large as its rows. */
    private static final int MIN_SAVING = 6;

    private static final int SAMPLED_BLOCKS = 64;
    private static final int SAMPLES_PER_BLOCK = 64;

    /** Versions move only from the head to the history, so copying in that order misses none. */
    private enum State {
        ABSENT,
        CLEARING,
        COPYING_HEAD,
        COPYING_HISTORY,
        COMPLETE
    }

    private final long aboveBytes;
    private final int stepRows;
    private final int stepBytes;
    private final KvRecord fields = new KvRecord();
    private volatile State state = State.ABSENT;
    private volatile long surveyAboveBytes;
    private byte[] position = Keys.EMPTY;

    /** Creates an absent index. */
    VersionIndex(Tuning tuning) {
        this.stepRows = tuning.stepRows();
        this.stepBytes = tuning.chunkBytes(STEP_BYTES);
        this.aboveBytes = tuning.indexAboveBytes();
    }

    void load(ReadView view) {
        surveyAboveBytes = aboveBytes == 0 ? Long.MAX_VALUE : aboveBytes;
        try (Cursor rows = view.cursor(Tables.META, prefixed(Keys.EMPTY), null)) {
            enter(!rows.first() ? State.ABSENT : aboveBytes > 0 && isMarked(view) ? State.COMPLETE : State.CLEARING);
        }
    }

    void discard() {
        enter(State.CLEARING);
    }

    private void enter(State next) {
        state = next;
        position = next == State.CLEARING ? prefixed(Keys.EMPTY) : Keys.EMPTY;
    }

    private static boolean isMarked(ReadView view) {
        ByteBuffer mark = StoreMeta.INDEXED.get(view);
        return mark != null && ByteBuffer.wrap(Keys.copy(mark)).equals(StoreMeta.REVISION.get(view));
    }

    /** Returns true if a view has the whole index. Thread-safe. */
    boolean isCompleteIn(ReadView view) {
        return state == State.COMPLETE && isMarked(view);
    }

    /** Declares a complete index valid for the values that this transaction has in {@link StoreMeta#REVISION}. */
    void mark(WriteTxn txn, long revision, long size, long compactedDone) {
        if (state == State.COMPLETE) {
            StoreMeta.INDEXED.write(txn, revision, size, compactedDone);
        }
    }

    /** Declares the index invalid, because the rollback of an {@link UnfinishedRevision} does not update it. */
    void unmark(WriteTxn txn) {
        if (state == State.COMPLETE) {
            StoreMeta.INDEXED.delete(txn);
        }
    }

    /** Returns the range of the history rows that index a range of keys. */
    static KeyRange rowsOf(KeyRange keys) {
        byte[] to = keys.to();
        return new KeyRange(prefixed(keys.from()), to == null ? null : prefixed(to), false);
    }

    /** Presents the index as a history table beside an empty head table. */
    static StoreView.Cursors cursors(ReadView view) {
        return (table, from, to) -> view.cursor(Tables.META, from, table == Tables.HEAD ? from : to);
    }

    private static byte[] prefixed(byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put(PREFIX).put(key).array();
    }

    private boolean followsWrites() {
        return state != State.ABSENT && state != State.CLEARING;
    }

    /** Adds a version, whose record is empty for a deletion. */
    void add(WriteTxn txn, byte[] key, long revision, byte[] record) {
        if (followsWrites()) {
            put(txn, key, revision, ByteBuffer.wrap(record));
        }
    }

    private void put(WriteTxn txn, byte[] key, long revision, ByteBuffer record) {
        if (key.length > MAX_KEY_BYTES) {
            LOG.atInfo().addKeyValue("key-bytes", key.length).log("dropping the version index: a key is too long");
            discard();
        } else {
            txn.put(
                    Tables.META,
                    HistoryKey.of(prefixed(key), revision),
                    fields.read(record).outline());
        }
    }

    void remove(WriteTxn txn, byte[] key, long revision) {
        if (followsWrites() && key.length <= MAX_KEY_BYTES) {
            txn.delete(Tables.META, HistoryKey.of(prefixed(key), revision));
        }
    }

    /**
     * Removes the versions before a compacted deletion, which would otherwise count as current. They exist only in a
     * store with {@link Orphans}.
     */
    void removeOrphans(WriteTxn txn, byte[] key, long deletion) {
        if (followsWrites() && key.length <= MAX_KEY_BYTES) {
            try (Cursor rows = txn.cursor(
                    Tables.META, HistoryKey.of(prefixed(key), deletion - 1), HistoryKey.of(prefixed(key), 0))) {
                for (boolean on = rows.first(); on; on = rows.next()) {
                    txn.delete(Tables.META, Keys.copy(rows.key()));
                }
            }
        }
    }

    /** Returns true if a key in the history has neither a current version nor a deletion as its newest row. */
    private static boolean hasOnlyOrphans(ReadView view, byte[] key) {
        try (Cursor rows =
                view.sweep(Tables.META, HistoryKey.lowerBound(prefixed(key)), HistoryKey.of(prefixed(key), 0))) {
            if (rows.first()) {
                return false;
            }
        }
        try (Cursor rows = History.of(view).sweep(HistoryKey.lowerBound(key), HistoryKey.of(key, 0))) {
            return rows.first() && rows.value().hasRemaining();
        }
    }

    /** Returns true if a store of this size needs a survey or a step. Thread-safe. */
    boolean hasWork(long storeBytes) {
        return isAbsent() ? storeBytes > surveyAboveBytes : state != State.COMPLETE;
    }

    /** Returns the free space that the remaining steps may need. */
    long neededBytes(long storeBytes) {
        return aboveBytes + (state == State.CLEARING ? 0 : 2 * storeBytes / MIN_SAVING);
    }

    boolean isAbsent() {
        return state == State.ABSENT;
    }

    /** Estimates from a sample of the keys whether the index saves enough. Needs no lock. */
    static boolean pays(ReadView view) {
        KvRecord fields = new KvRecord();
        long saving = 0;
        try (Cursor blocks = view.sweep(Tables.COUNT, null, null);
                Cursor head = view.sweep(Tables.HEAD, null, null)) {
            long count = 0;
            for (boolean on = blocks.first(); on; on = blocks.next()) {
                count++;
            }
            long block = 0;
            for (boolean on = blocks.first(); on; on = blocks.next()) {
                boolean samples = block++ % Math.ceilDiv(count, SAMPLED_BLOCKS) == 0
                        && head.seek(Keys.after(BlockCounts.firstKey(blocks.key())));
                for (int i = 0, bytes = 0; samples && i < SAMPLES_PER_BLOCK && bytes < STEP_BYTES; i++) {
                    int size = Math.min(STEP_BYTES, fields.read(head.value()).bytesWithValue());
                    bytes += size;
                    saving += size - MIN_SAVING * StoreSize.of(fields.bytesWithoutValue(), 0);
                    samples = head.next();
                }
            }
        }
        return saving > 0;
    }

    /** Begins the index if it pays. Otherwise the next survey is due when the store has doubled. */
    void surveyed(long storeBytes, boolean pays) {
        surveyAboveBytes = 2 * storeBytes;
        if (pays && isAbsent()) {
            enter(State.COPYING_HEAD);
        }
    }

    /** Clears or copies a few rows. After a failed step or commit, {@link #discard} must be called. */
    void step(ReadView view, WriteTxn txn) {
        switch (state) {
            case CLEARING -> step(view, txn, Tables.META, State.ABSENT);
            case COPYING_HEAD -> step(view, txn, Tables.HEAD, State.COPYING_HISTORY);
            case COPYING_HISTORY -> step(view, txn, Tables.HISTORY, State.COMPLETE);
            case ABSENT, COMPLETE -> {}
        }
    }

    private void step(ReadView view, WriteTxn txn, Table table, State next) {
        State begun = state;
        StoreMeta.INDEXED.delete(txn);
        boolean mayHaveOrphans = !Orphans.areAbsent(view);
        byte[] from = position.length == 0 ? null : position;
        try (Cursor rows =
                table == Tables.HISTORY ? History.of(view).sweep(from, null) : view.sweep(table, from, null)) {
            boolean on = rows.first();
            for (int seen = 0, bytes = 0; on && seen < stepRows && bytes < stepBytes; seen++, on = rows.next()) {
                byte[] row = Keys.copy(rows.key());
                ByteBuffer value = rows.value();
                bytes += row.length + value.remaining();
                position = Keys.after(row);
                visit(view, txn, table, row, value, mayHaveOrphans);
                if (state != begun) {
                    return;
                }
            }
            if (!on) {
                enter(next);
            }
        }
        if (state == State.COMPLETE) {
            LOG.info("built the version index");
        }
    }

    private void visit(ReadView view, WriteTxn txn, Table table, byte[] row, ByteBuffer value, boolean mayHaveOrphans) {
        if (table == Tables.META) {
            txn.delete(table, row);
        } else if (table == Tables.HEAD) {
            put(txn, row, fields.read(value).modRevision(), value);
        } else {
            byte[] key = HistoryKey.userKey(ByteBuffer.wrap(row));
            // Earlier builds kept the tombstone if a put followed it in the same revision. It must not replace that
            // put.
            if (key.length > MAX_KEY_BYTES
                    || (value.hasRemaining()
                            ? !(mayHaveOrphans && hasOnlyOrphans(view, key))
                            : txn.get(Tables.META, prefixed(row)) == null)) {
                put(txn, key, HistoryKey.revision(ByteBuffer.wrap(row)), value);
            }
        }
    }
}
