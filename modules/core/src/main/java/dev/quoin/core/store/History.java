package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the history table as if it had no {@link Generations}: its rows have a {@link HistoryKey}, and a compaction has
 * removed each of them together with its revision log row.
 */
public final class History {
    /** The revision for a cursor that returns exactly the rows that have not been removed. */
    static final long ALL_REVISIONS = 0;

    private final ReadView view;
    private final Generations generations;

    History(ReadView view, Generations generations) {
        this.view = view;
        this.generations = generations;
    }

    /** Returns the history in a view of the backend. */
    public static History of(ReadView view) {
        return new History(view, Generations.read(view));
    }

    /** Returns the first row key that may be read, or null for no bound. Earlier rows are discarded. */
    public byte @Nullable [] firstRow() {
        return generations.count() == 0 ? null : generations.start(0);
    }

    /** Returns the row that revision {@code writtenAt} wrote for a version or a deletion, or null. */
    byte @Nullable [] get(byte[] key, long version, long writtenAt) {
        byte[] historyKey = HistoryKey.of(key, version);
        int part = generations.partOf(writtenAt, historyKey);
        return isRemoved(part, key, version) ? null : view.getArray(Tables.HISTORY, generations.row(part, historyKey));
    }

    /** Returns a version that was superseded after a revision, or null. The buffer is valid until the next lookup. */
    @Nullable
    ByteBuffer find(byte[] key, long version, long supersededAfter) {
        byte[] historyKey = HistoryKey.of(key, version);
        for (int part = generations.firstAfter(supersededAfter); part < generations.count(); part++) {
            ByteBuffer found =
                    isRemoved(part, key, version) ? null : view.get(Tables.HISTORY, generations.row(part, historyKey));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private boolean isRemoved(int part, byte[] key, long version) {
        return generations.isDraining(part) && view.get(Tables.LOG, LogRow.key(version, key)) == null;
    }

    /** Returns a copy of a key's newest row up to a revision. It is empty for a deletion, and if there is none. */
    byte[] newestAt(byte[] key, long revision) {
        byte[] from = HistoryKey.lowerBound(key);
        byte[] to = HistoryKey.of(key, 0);
        byte[] newest = Keys.EMPTY;
        for (int part = generations.firstAfter(revision); part < generations.count(); part++) {
            try (Cursor rows = open(part, from, to, false, false)) {
                if (part < generations.count() - 1) {
                    if (!rows.first()) {
                        continue;
                    }
                    if (HistoryKey.revision(rows.key()) <= revision) {
                        newest = Keys.copy(rows.value());
                        continue;
                    }
                }
                // No later part has a row of the key that is older than the rows here.
                return rows.seek(HistoryKey.of(key, revision)) ? Keys.copy(rows.value()) : newest;
            }
        }
        return newest;
    }

    /**
     * Opens a cursor over all rows between two history keys, for a single pass. One move may pass a whole draining
     * generation, so the caller must not hold the writer's lock then.
     */
    public Cursor sweep(byte @Nullable [] from, byte @Nullable [] to) {
        return cursor(ALL_REVISIONS, from, to, true);
    }

    /**
     * Opens a cursor for reads at a revision or later. It may omit the rows that they do not need, or include the
     * removed rows of a draining generation. Those hide no version, and each still has its successor.
     */
    Cursor cursor(long revision, byte @Nullable [] from, byte @Nullable [] to, boolean once) {
        List<Cursor> parts = new ArrayList<>();
        for (int part = generations.firstAfter(revision); part < generations.count(); part++) {
            parts.add(open(part, from, to, once, revision == ALL_REVISIONS && generations.isDraining(part)));
        }
        return parts.size() == 1 ? parts.getFirst() : new MergedCursor(parts);
    }

    private Cursor open(int part, byte @Nullable [] from, byte @Nullable [] to, boolean once, boolean hidesRemoved) {
        if (generations.count() == 0) {
            return openRows(from, to, once);
        }
        byte[] start = generations.start(part);
        if (part == Generations.FLAT) {
            return openRows(Arrays.compareUnsigned(from, start) > 0 ? from : start, to, once);
        }
        Cursor rows = openRows(
                from == null ? start : generations.row(part, from),
                to == null ? generations.end(part) : generations.row(part, to),
                once);
        return new GenerationCursor(
                rows,
                historyKey -> generations.row(part, historyKey),
                row -> hidesRemoved && isRemoved(part, HistoryKey.userKey(row), HistoryKey.revision(row)));
    }

    private Cursor openRows(byte @Nullable [] from, byte @Nullable [] to, boolean once) {
        return once ? view.sweep(Tables.HISTORY, from, to) : view.cursor(Tables.HISTORY, from, to);
    }
}
