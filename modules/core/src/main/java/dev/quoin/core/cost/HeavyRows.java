package dev.quoin.core.cost;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * A bounded summary of rows that keeps the heaviest ones by every measure. Not thread-safe.
 *
 * <p>This is the Space-Saving algorithm of Metwally, Agrawal and El Abbadi, with batched evictions and one ranking for
 * each measure. A full summary evicts the rows that are not among the {@link #KEPT_PER_MEASURE} heaviest by any
 * measure. A new row is ranked as if it had already collected as much as any evicted row. Without that, a heavy client
 * that starts late would be evicted each time, before it could pass the light clients that started early.
 *
 * <p>The reported values exclude that head start, so they are lower bounds. An evicted row is added to a
 * {@linkplain Grouping#coarser coarser} one, so the totals are exact.
 */
final class HeavyRows {
    static final int CAPACITY = 1024;

    /** All rankings together must stay well below 75% of the capacity, so that an eviction frees enough. */
    static final int KEPT_PER_MEASURE = 640 / Measure.ALL.length;

    private static final int MEASURES = Measure.ALL.length;
    private static final long[] NO_HEAD_START = new long[MEASURES];

    private final Grouping grouping;
    private final Map<CostKey, Row> rows = new HashMap<>();
    /** The highest rank of any evicted row, by measure. Rows share the array, so it is replaced and not modified. */
    private long[] headStart = NO_HEAD_START;

    private static final class Row {
        final CostKey key;
        final long[] headStart;
        final Tally tally = new Tally();

        Row(CostKey key, long[] headStart) {
            this.key = key;
            this.headStart = headStart;
        }

        long rank(int measure) {
            return headStart[measure] + tally.values[measure];
        }

        boolean exceedsAny(long[] thresholds) {
            for (int i = 0; i < MEASURES; i++) {
                if (rank(i) > thresholds[i]) {
                    return true;
                }
            }
            return false;
        }
    }

    HeavyRows(Grouping grouping) {
        this.grouping = grouping;
    }

    /** Adds to the row of a key, which must have only the columns of this summary's grouping. */
    void add(CostKey key, Tally tally) {
        merge(key, tally);
        if (rows.size() >= CAPACITY) {
            // Evicted rows can create coarser ones, so one round may not free enough.
            do {
                headStart = evictAllBut(KEPT_PER_MEASURE);
            } while (rows.size() > CAPACITY * 3 / 4);
        }
    }

    private void merge(CostKey key, Tally tally) {
        Row row = rows.get(key);
        if (row == null) {
            row = new Row(key, headStart);
            rows.put(key, row);
        }
        row.tally.add(tally);
    }

    /** Returns a copy in which rows are ranked by their reported values. */
    HeavyRows copy() {
        HeavyRows copy = new HeavyRows(grouping);
        forEach(copy::merge);
        return copy;
    }

    /** Adds the rows of a summary of the same grouping, without evicting any. */
    void addAll(HeavyRows other) {
        other.forEach(this::merge);
    }

    /** Evicts the rows that are not among the {@code kept} heaviest by any measure, and returns the thresholds. */
    long[] evictAllBut(int kept) {
        long[] thresholds = new long[MEASURES];
        Row[] all = rows.values().toArray(Row[]::new);
        for (int i = 0; i < MEASURES; i++) {
            thresholds[i] = Math.max(headStart[i], rankAfter(all, i, kept));
        }
        for (boolean evicted = true; evicted; ) {
            evicted = evictUpTo(thresholds);
        }
        return thresholds;
    }

    /** Returns the highest rank below the first {@code kept} rows, or 0 if there are no further rows. */
    private static long rankAfter(Row[] all, int measure, int kept) {
        long[] ascending = new long[kept + 1];
        for (Row row : all) {
            long rank = row.rank(measure);
            if (rank > ascending[0]) {
                int found = Arrays.binarySearch(ascending, rank);
                int at = found < 0 ? -found - 2 : found;
                System.arraycopy(ascending, 1, ascending, 0, at);
                ascending[at] = rank;
            }
        }
        return ascending[0];
    }

    private boolean evictUpTo(long[] thresholds) {
        List<Map.Entry<CostKey, Tally>> moved = new ArrayList<>();
        for (Iterator<Row> each = rows.values().iterator(); each.hasNext(); ) {
            Row row = each.next();
            CostKey coarser = row.exceedsAny(thresholds) ? null : grouping.coarser(row.key);
            if (coarser != null) {
                each.remove();
                moved.add(Map.entry(coarser, row.tally));
            }
        }
        moved.forEach(row -> merge(row.getKey(), row.getValue()));
        return !moved.isEmpty();
    }

    void forEach(BiConsumer<CostKey, Tally> visitor) {
        rows.values().forEach(row -> visitor.accept(row.key, row.tally));
    }

    int size() {
        return rows.size();
    }
}
