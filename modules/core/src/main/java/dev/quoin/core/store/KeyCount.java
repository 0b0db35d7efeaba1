package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys in a range without visiting them all. This class sums the counts of the blocks that lie entirely in
 * the range, and scans only the blocks at the edges of the range. For a past revision, it starts from the current count
 * and corrects for the keys that were created or deleted after that revision. If scanning the range is cheaper than
 * that correction, it scans instead.
 */
final class KeyCount {
    /** The number of record bytes that cost as much to scan as one row of the revision log. */
    private static final int BYTES_PER_ROW = 256;

    private KeyCount() {}

    /** Counts the keys in a range at a validated revision of a view. */
    static long of(StoreView view, KeyRange range, long revision) {
        if (range.isEmpty()) {
            return 0;
        }
        return view.isHead(revision) ? atHead(view, range.from(), range.to()) : inPast(view, range, revision);
    }

    /**
     * Counts the keys at a past revision. Neither the size of the later changes nor that of the range is known, so the
     * correction and the scan advance at equal cost until one of them ends. If an earlier page of the list was counted,
     * the scan covers only the keys since that page, which other members may have served.
     */
    private static long inPast(StoreView view, KeyRange range, long revision) {
        try (Correction correction = new Correction(view, range, revision)) {
            if (correction.advance(BlockCounts.maxKeys(view.tuning()))) {
                return correction.count();
            }
            PageCounts.Count earlier = view.enclosingCount(range, revision);
            KeyRange scanned =
                    earlier == null ? range : new KeyRange(earlier.range().from(), range.from(), false);
            try (KeyScan scan = view.outlines(scanned, revision, false, true)) {
                long keys = 0;
                for (; scan.next(); keys++) {
                    if (correction.advance(1 + scan.record().remaining() / BYTES_PER_ROW)) {
                        return correction.count();
                    }
                }
                return earlier == null ? keys : earlier.keys() - keys;
            }
        }
    }

    private static long atHead(StoreView view, byte[] from, byte @Nullable [] to) {
        try (Cursor blocks = view.backend().cursor(Tables.COUNT, null, null)) {
            boolean on = blocks.seek(BlockCounts.row(from));
            if (!on || isAfter(BlockCounts.firstKey(blocks.key()), to)) {
                return rows(view, from, to);
            }
            byte[] whole = BlockCounts.firstKey(blocks.key());
            long count = rows(view, from, whole);
            while (true) {
                long inBlock = blocks.value().getLong(blocks.value().position());
                byte[] first = BlockCounts.firstKey(blocks.key());
                on = blocks.next();
                if (to != null && (!on || isAfter(BlockCounts.firstKey(blocks.key()), to))) {
                    return count + rows(view, first, to);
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

    private static long rows(StoreView view, byte[] from, byte @Nullable [] to) {
        if (to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return 0;
        }
        long count = 0;
        if (view.hasIndex()) {
            try (KeyScan keys = view.outlines(new KeyRange(from, to, false), view.revision(), false, false)) {
                while (keys.next()) {
                    count++;
                }
            }
            return count;
        }
        try (Cursor keys = view.backend().cursor(Tables.HEAD, from, to)) {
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

    /** Sums the creations and deletions in a range after a revision. */
    private static final class Correction implements AutoCloseable {
        private final StoreView view;
        private final KeyRange range;
        private final Cursor rows;
        private boolean on;
        private long added;

        Correction(StoreView view, KeyRange range, long revision) {
            this.view = view;
            this.range = range;
            rows = view.logAfter(revision);
            on = rows.first();
        }

        /** Reads up to this many rows, and returns true if none remain. */
        boolean advance(int maxRows) {
            for (int seen = 0; on && seen < maxRows; seen++, on = rows.next()) {
                LogRow row = LogRow.read(rows.key(), rows.value());
                added += range.contains(row.key()) ? change(row) : 0;
            }
            return !on;
        }

        long count() {
            return atHead(view, range.from(), range.to()) - added;
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
