package dev.quoin.core.store;

import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.StorageException;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The layout of the history table. Immutable.
 *
 * <p>A compaction removes versions in the order in which they were superseded. A generation holds the rows that a span
 * of revisions wrote, under a common prefix, so a compaction can discard it as a whole. The other rows form the flat
 * part of the table: those from before the first generation, and those whose key is too long for a prefix.
 *
 * <p>Each member has its own layout, and no result depends on it.
 */
final class Generations {
    /** The layout of a store that has only the flat part. */
    static final Generations NONE = new Generations(new long[0], Long.MAX_VALUE, false);

    /** The index that represents the flat part. */
    static final int FLAT = -1;

    /** No {@link HistoryKey} begins with these bytes, and all sort after them. */
    private static final short MARK = 0x0001;

    static final int PREFIX_BYTES = Short.BYTES + Long.BYTES;

    private static final int MAX_ROW_BYTES = 65_535;
    private static final int HEADER_BYTES = 1 + Long.BYTES;

    /** The first revision of each generation, in ascending order. The last generation receives the new rows. */
    private final long[] starts;

    /** No later revision has written a row to the flat part. */
    private final long flatUpTo;

    private final boolean isOldestDraining;

    private Generations(long[] starts, long flatUpTo, boolean isOldestDraining) {
        this.starts = starts;
        this.flatUpTo = flatUpTo;
        this.isOldestDraining = isOldestDraining;
    }

    /**
     * Reads the layout of a store.
     *
     * @throws StorageException if its row is damaged
     */
    static Generations read(ReadView view) {
        ByteBuffer stored = StoreMeta.GENERATIONS.get(view);
        if (stored == null) {
            return NONE;
        }
        int startsBytes = stored.remaining() - HEADER_BYTES;
        if (startsBytes <= 0 || startsBytes % Long.BYTES != 0) {
            throw damaged();
        }
        ByteBuffer rest = stored.duplicate();
        int flags = rest.get();
        long flatUpTo = rest.getLong();
        long[] starts = new long[startsBytes / Long.BYTES];
        for (int i = 0; i < starts.length; i++) {
            starts[i] = rest.getLong();
            if (starts[i] <= (i == 0 ? 0 : starts[i - 1])) {
                throw damaged();
            }
        }
        if (flags >>> 1 != 0) {
            throw damaged();
        }
        return new Generations(starts, flatUpTo, flags == 1);
    }

    private static StorageException damaged() {
        return new StorageException(StorageException.Kind.CORRUPT, "the list of history generations is damaged");
    }

    private Generations written(WriteTxn txn) {
        ByteBuffer row = ByteBuffer.allocate(HEADER_BYTES + starts.length * Long.BYTES)
                .put((byte) (isOldestDraining ? 1 : 0))
                .putLong(flatUpTo);
        Arrays.stream(starts).forEach(row::putLong);
        StoreMeta.GENERATIONS.write(txn, row.array());
        return this;
    }

    /** Begins a generation at a revision that has not written yet. */
    Generations begin(WriteTxn txn, long revision) {
        StoreFormat.raise(txn, StoreFormat.WITH_GENERATIONS);
        long[] more = Arrays.copyOf(starts, starts.length + 1);
        more[starts.length] = revision;
        return new Generations(more, starts.length == 0 ? revision - 1 : flatUpTo, isOldestDraining).written(txn);
    }

    /** Records that a revision writes to the flat part. */
    Generations extendFlat(WriteTxn txn, long revision) {
        return revision <= flatUpTo ? this : new Generations(starts, revision, isOldestDraining).written(txn);
    }

    /** Records that a compaction leaves removed rows in the oldest generation. */
    Generations drainOldest(WriteTxn txn) {
        return isOldestDraining ? this : new Generations(starts, flatUpTo, true).written(txn);
    }

    /** Forgets the oldest generation, which must not be the only one. Its rows are never read again. */
    Generations dropOldest(WriteTxn txn) {
        return new Generations(Arrays.copyOfRange(starts, 1, starts.length), flatUpTo, false).written(txn);
    }

    int count() {
        return starts.length;
    }

    /** Returns true if a generation may have rows that count as removed, because their revision log row is gone. */
    boolean isDraining(int generation) {
        return generation == 0 && isOldestDraining;
    }

    /** Returns true if the oldest generation has only rows that were written before a revision. */
    boolean oldestEndsBefore(long revision) {
        return starts.length > 1 && starts[1] <= revision;
    }

    /** Returns the part to which a revision writes a history key. */
    int partOf(long revision, byte[] historyKey) {
        return PREFIX_BYTES + historyKey.length > MAX_ROW_BYTES ? FLAT : containing(revision);
    }

    /**
     * Returns the first part that a read at a revision needs, together with all later ones. Leaving out only the oldest
     * parts is like an early compaction: no version can reappear because its deletion is left out.
     */
    int firstAfter(long revision) {
        return revision < flatUpTo || starts.length == 0
                ? FLAT
                : Math.max(0, containing(Math.min(revision, starts[starts.length - 1]) + 1));
    }

    private int containing(long revision) {
        int generation = starts.length - 1;
        while (generation > FLAT && starts[generation] > revision) {
            generation--;
        }
        return generation;
    }

    /** Returns the row key of a history key, or of a bound, in a part. */
    byte[] row(int part, byte[] historyKey) {
        return part == FLAT ? historyKey : prefixed(starts[part], historyKey);
    }

    /** Returns the row key under which a revision writes a history key. */
    byte[] rowOf(long revision, byte[] historyKey) {
        return row(partOf(revision, historyKey), historyKey);
    }

    /** Returns the lower bound of a part's rows. */
    byte[] start(int part) {
        return part == FLAT ? new byte[] {0, MARK + 1} : prefixed(starts[part], Keys.EMPTY);
    }

    /** Returns the upper bound of a generation's rows. */
    byte[] end(int generation) {
        return prefixed(starts[generation] + 1, Keys.EMPTY);
    }

    /** Returns the lower bound of all generations that the store has ever had. */
    static byte[] origin() {
        return prefixed(0, Keys.EMPTY);
    }

    private static byte[] prefixed(long start, byte[] historyKey) {
        return ByteBuffer.allocate(PREFIX_BYTES + historyKey.length)
                .putShort(MARK)
                .putLong(start)
                .put(historyKey)
                .array();
    }
}
