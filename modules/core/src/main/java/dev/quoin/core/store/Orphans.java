package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.ReadView;
import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/**
 * Identifies the superseded versions that no row of the revision log links to, and decides when they are removed.
 *
 * <p>Builds up to 60597e31 lost that link if one revision deleted a key and then put it. A compaction follows the
 * links, so it leaves such a version behind. Once a later deletion of the key is compacted, reads of past revisions
 * return it.
 *
 * <p>The removal can change the {@link KeyHash}, so all members must agree on the compaction that performs it. A
 * compaction request therefore says whether all members can remove orphans. The first such request records the current
 * revision, after which no link is lost. The first one that compacts up to that revision makes the removal due. From
 * then on, no readable revision needs a version without a link, and hashes omit the orphans that still exist. The
 * {@link Compaction} scans the history table for them, once in the life of a store. Until then, that table has no
 * {@link Generations}.
 */
public final class Orphans {
    private static final long ABSENT = 0;
    private static final long UNKNOWN = -1;

    private Orphans() {}

    /** Records that the store has no orphans. */
    static void markAbsent(WriteTxn txn) {
        StoreMeta.ORPHANS_UP_TO.write(txn, ABSENT);
        StoreMeta.ORPHANS_DUE.delete(txn);
    }

    /** Returns true if the store is known to have no orphans. */
    static boolean areAbsent(ReadView view) {
        return StoreMeta.ORPHANS_UP_TO.read(view, UNKNOWN) == ABSENT;
    }

    /** Applies the permission of a compaction request. */
    static void allowRemoval(WriteTxn txn, long revision, long compacted) {
        long upTo = StoreMeta.ORPHANS_UP_TO.read(txn, UNKNOWN);
        if (upTo == UNKNOWN) {
            upTo = revision;
            StoreMeta.ORPHANS_UP_TO.write(txn, upTo);
        }
        if (upTo != ABSENT && compacted >= upTo && !areDue(txn, compacted)) {
            StoreMeta.ORPHANS_DUE.write(txn, compacted);
        }
    }

    /** Returns true if the compaction at a revision must remove the orphans, and has not finished that. */
    static boolean areDue(ReadView view, long compacted) {
        return StoreMeta.ORPHANS_DUE.read(view, Long.MAX_VALUE) <= compacted;
    }

    /**
     * Returns true if a store has an orphan. Its {@link KeyHash} then depends on the build that applied or imported
     * each revision, and on later writes. Scans the store, unless it is known to have none.
     *
     * @throws KeyHash.Interrupted if {@code stop} returns true
     */
    public static boolean exist(StoreView view, BooleanSupplier stop) {
        if (areAbsent(view.backend())) {
            return false;
        }
        long done = view.compactedDone();
        KvRecord fields = new KvRecord();
        boolean wasUpdated = false;
        try (VersionScan versions = new VersionScan(view, false)) {
            while (versions.next()) {
                if (stop.getAsBoolean()) {
                    throw new KeyHash.Interrupted();
                }
                boolean isPut = versions.record().hasRemaining();
                boolean hasLink = versions.isOnHead() || (wasUpdated && versions.supersededAt() != Long.MAX_VALUE);
                if (isPut && !hasLink && !isNeededAfter(view.backend(), versions.key(), versions.revision(), done)) {
                    return true;
                }
                wasUpdated = isPut && fields.read(versions.record()).version() > 1;
            }
        }
        return false;
    }

    /** Returns true if a version is current, or was superseded by a change after a revision that links to it. */
    static boolean isNeededAfter(ReadView view, byte[] key, long version, long revision) {
        long next;
        try (Cursor newer = view.cursor(Tables.HISTORY, HistoryKey.lowerBound(key), HistoryKey.of(key, version))) {
            next = newer.last() ? HistoryKey.revision(newer.key()) : 0;
        }
        if (next == 0) {
            ByteBuffer head = view.get(Tables.HEAD, key);
            next = head == null ? 0 : new KvRecord().read(head).modRevision();
        }
        if (next == version) {
            return true;
        }
        LogRow row = next > revision ? LogRow.find(view, next, key) : null;
        return row != null && row.previous() == version;
    }
}
