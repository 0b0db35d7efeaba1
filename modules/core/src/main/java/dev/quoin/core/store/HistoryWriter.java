package dev.quoin.core.store;

import dev.quoin.api.storage.WriteTxn;

/**
 * Writes the rows of the history table, and decides when a new {@linkplain Generations generation} begins. Used under
 * the store's writer lock.
 *
 * <p>A read of an old revision visits each later generation, so generations must be few, and must be worth that cost.
 * Each compaction request therefore plans the generations until the next one, from the history that was written since
 * the previous request. A store that writes little, rarely compacts, or keeps its history for many compactions begins
 * none.
 */
final class HistoryWriter {
    /**
     * The generations between two compactions. On average, a compaction deletes half of one generation row by row. With
     * a whole number, each periodic compaction would end just before a generation does, and delete nearly all of it.
     */
    private static final double PER_INTERVAL = 3.7;

    /** The longest retention that gets generations, in intervals between compactions. */
    private static final int MAX_RETAINED_INTERVALS = 2;

    /** At this number, the last generation grows until a compaction has dropped one. */
    static final int MAX_GENERATIONS = 10;

    private final long minBytes;
    private Generations generations = Generations.NONE;

    private long intervalStart;
    private long intervalBytes;
    private long generationBytes;

    /** The size at which a generation ends. */
    private long targetBytes;

    /** The generations that may still begin. The last one grows if no further compaction is requested. */
    private int planned;

    /** Creates a writer whose generations have at least {@code minBytes}. With 0, it begins none. */
    HistoryWriter(long minBytes) {
        this.minBytes = minBytes;
    }

    /** Forgets the plan, because the store has new content at a revision. */
    void reset(long revision) {
        intervalStart = revision;
        intervalBytes = 0;
        planned = 0;
    }

    /** Continues with the committed layout, at the start of a batch. */
    void beginBatch(Generations committed) {
        generations = committed;
    }

    /** Returns the layout as the open transaction sees it. */
    Generations generations() {
        return generations;
    }

    /** Writes a version that a revision supersedes, or the empty record of the revision's deletion. */
    void put(WriteTxn txn, long revision, byte[] historyKey, byte[] record) {
        int part = generations.partOf(revision, historyKey);
        if (part == Generations.FLAT) {
            generations = generations.extendFlat(txn, revision);
        }
        txn.put(Tables.HISTORY, generations.row(part, historyKey), record);
        intervalBytes += historyKey.length + record.length;
        generationBytes += historyKey.length + record.length;
    }

    /** Deletes a row that a revision has written. */
    void delete(WriteTxn txn, long revision, byte[] historyKey) {
        txn.delete(Tables.HISTORY, generations.rowOf(revision, historyKey));
    }

    /** Plans the next generations, when a request at {@code revision} compacts up to {@code upTo}. */
    void plan(long revision, long upTo, boolean isAllowed) {
        long bytes = (long) (intervalBytes / PER_INTERVAL);
        boolean isShortLived = revision - upTo <= MAX_RETAINED_INTERVALS * (revision - intervalStart);
        reset(revision);
        if (isAllowed && isShortLived && minBytes > 0 && bytes >= minBytes) {
            targetBytes = bytes;
            planned = (int) Math.ceil(PER_INTERVAL);
        }
    }

    /** Begins a generation after a finished revision, if one is due. */
    void endRevision(WriteTxn txn, long revision) {
        int count = generations.count();
        if (planned > 0 && (count == 0 || generationBytes >= targetBytes) && count < MAX_GENERATIONS) {
            generations = generations.begin(txn, revision + 1);
            generationBytes = 0;
            planned--;
        }
    }
}
