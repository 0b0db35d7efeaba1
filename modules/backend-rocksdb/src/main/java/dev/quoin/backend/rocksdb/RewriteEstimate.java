package dev.quoin.backend.rocksdb;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/** Estimates the bytes that the compaction of a key range rewrites, from the bounds of the table's files. */
final class RewriteEstimate {
    /** A key range that includes its bounds. A null bound is the table's end. */
    private record Span(byte @Nullable [] from, byte @Nullable [] to) {
        boolean overlaps(SstFileMetaData file) {
            return (from == null || Arrays.compareUnsigned(from, file.largestKey()) <= 0)
                    && (to == null || Arrays.compareUnsigned(file.smallestKey(), to) <= 0);
        }

        /** Includes the files that overlap this span, and in turn those that overlap them. */
        Span widenedBy(List<SstFileMetaData> files) {
            Span widened = this;
            for (int pass = 0; pass < files.size(); pass++) {
                for (SstFileMetaData file : files) {
                    widened = widened.overlaps(file) ? widened.including(file) : widened;
                }
            }
            return widened;
        }

        Span including(SstFileMetaData file) {
            return new Span(
                    from == null || Arrays.compareUnsigned(from, file.smallestKey()) <= 0 ? from : file.smallestKey(),
                    to == null || Arrays.compareUnsigned(file.largestKey(), to) <= 0 ? to : file.largestKey());
        }
    }

    private RewriteEstimate() {}

    /** Returns the size of the files that overlap the range, and of those in the next level that they merge with. */
    static long of(RocksDB db, ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] to)
            throws RocksDBException {
        Span range = new Span(from, to);
        // The compaction flushes first, and the bounds of that file are unknown.
        boolean flushes = db.getLongProperty(family, "rocksdb.num-entries-active-mem-table") > 0
                || db.getLongProperty(family, "rocksdb.num-immutable-mem-table") > 0;
        Span merged = flushes ? new Span(null, null) : range;
        long bytes = 0;
        for (LevelMetaData level : db.getColumnFamilyMetaData(family).levels()) {
            if (level.files().isEmpty()) {
                continue;
            }
            // Overlapping files of level 0 move down together. In other levels, only the files of the range move on.
            if (level.level() == 0) {
                merged = merged.widenedBy(level.files());
            }
            Span moved = level.level() == 0 ? merged : range;
            Span next = moved;
            for (SstFileMetaData file : level.files()) {
                bytes += merged.overlaps(file) ? file.size() : 0;
                next = moved.overlaps(file) ? next.including(file) : next;
            }
            merged = next;
        }
        return bytes;
    }
}
