package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.Table;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys in a range without visiting them all. This class sums the counts of the blocks that lie entirely in
 * the range, and scans only the blocks at the edges of the range. For a past revision, it starts from the current count
 * and corrects for the keys that were created or deleted after that revision. If scanning the range is cheaper than
 * that correction, it scans instead.
 */
final class KeyCount {
    private KeyCount() {}

    /** Counts the keys in a range at a validated revision of a view. */
    static long of(StoreView view, KeyRange range, long revision) {
        if (range.isEmpty()) {
            return 0;
        }
        long now = atHead(view.backend(), range.from(), range.to());
        return view.isHead(revision) ? now : inPast(view, range, revision, now);
    }

    /**
     * Counts the keys at a past revision by correcting the current count, {@code now}, for the later changes. Scans the
     * range instead if there are more changes than keys.
     */
    private static long inPast(StoreView view, KeyRange range, long revision, long now) {
        long maxRows = now + BlockCounts.MAX_KEYS;
        if (view.revision() - revision < maxRows) {
            try (Cursor rows = view.backend().cursor(Tables.LOG, LogRow.lowerBound(revision + 1), null)) {
                long count = now;
                boolean on = rows.first();
                for (long seen = 0; on && seen < maxRows; seen++, on = rows.next()) {
                    LogRow row = LogRow.read(rows.key(), rows.value());
                    count -= range.contains(row.key()) ? change(row) : 0;
                }
                if (!on) {
                    return count;
                }
            }
        }
        return scan(view, range, revision);
    }

    private static long scan(StoreView view, KeyRange range, long revision) {
        long count = 0;
        try (KeyScan all = view.scan(range, revision)) {
            while (all.next()) {
                count++;
            }
        }
        return count;
    }

    private static long atHead(ReadView view, byte[] from, byte @Nullable [] to) {
        try (Cursor blocks = view.cursor(Tables.COUNT, null, null)) {
            boolean on = blocks.seek(BlockCounts.row(from));
            if (!on || isAfter(BlockCounts.firstKey(blocks.key()), to)) {
                return rows(view, Tables.HEAD, from, to);
            }
            byte[] whole = BlockCounts.firstKey(blocks.key());
            long count = rows(view, Tables.HEAD, from, whole);
            while (true) {
                long inBlock = blocks.value().getLong(blocks.value().position());
                byte[] first = BlockCounts.firstKey(blocks.key());
                on = blocks.next();
                if (to != null && (!on || isAfter(BlockCounts.firstKey(blocks.key()), to))) {
                    return count + rows(view, Tables.HEAD, first, to);
                }
                count += inBlock;
                if (!on) {
                    return count;
                }
            }
        }
    }

    private static boolean isAfter(byte[] key, byte @Nullable [] to) {
        return to != null && Arrays.compareUnsigned(key, to) > 0;
    }

    private static long rows(ReadView view, Table table, byte[] from, byte @Nullable [] to) {
        if (to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return 0;
        }
        long count = 0;
        try (Cursor keys = view.cursor(table, from, to)) {
            for (boolean on = keys.first(); on; on = keys.next()) {
                count++;
            }
        }
        return count;
    }

    private static int change(LogRow row) {
        LogRow.DeletedPut deletedPut = row.deletedPut();
        int before = deletedPut != null && deletedPut.creation() ? 1 : 0;
        return before + (row.deletion() ? -1 : row.creation() ? 1 : 0);
    }
}
