package dev.quoin.backend.rocksdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.rocksdb.TombstoneDebts.Due;
import dev.quoin.backend.support.StoreLife;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * The thread that compacts away the tombstones that slow down cursors.
 *
 * <p>RocksDB compacts by the size of its files. Tombstones are small, so millions can pile up in a range that has no
 * keys, and every cursor steps over them. This thread compacts a range once its readers have wasted about as much CPU
 * time as the compaction takes. The total cost is then at most about twice the optimum, and tombstones that no cursor
 * meets cause no extra writes under load. A compaction also rewrites the live records around the range, so it must fit
 * the {@link WriteBudget}. A quiet store also compacts the tables that are mostly deleted.
 *
 * <p>This thread measures the write rate, so it also drives the {@link DeferredMerges}, and frees the remainders of the
 * {@link DiscardedRanges}.
 *
 * <p>RocksDB can instead merge adjacent tombstones into range deletions. Reads ignore those, and would show the deleted
 * records again. Only a discarded range may have one, because it is never read.
 */
final class TombstoneCleaner {
    private static final System.Logger LOG = System.getLogger(TombstoneCleaner.class.getName());

    /** Rewriting this many bytes takes about as long as skipping a tombstone. */
    private static final long BYTES_PER_SKIP = 16;

    /** The files outside a range that its compaction may rewrite: level 0, the base level, and those at its ends. */
    private static final long OTHER_FILES = 8;

    private static final String FILE_BYTES = "rocksdb.live-sst-files-size";

    private static final byte[] AFTER_USUAL_KEYS = {-1, -1, -1, -1};

    /** Limits the rate of flushes, whose syncs compete with those of the log. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The store is quiet if it commits less than this in a period. */
    private static final long QUIET_BYTES = 256 << 10;

    private final RocksdbStore store;
    private final StoreLife lifecycle;
    private final Maintenance maintenance;
    private final DiskSpaceGuard diskSpace;
    private final DeferredMerges merges;
    private final DiscardedRanges discards;
    private final LongSupplier committedBytes;
    private final WriteBudget budget;
    private final long fileSize;
    private final Thread thread =
            Thread.ofPlatform().name("rocksdb-cleaner").daemon().unstarted(this::run);

    /** The store's sequence number when each table was last examined. Owned by the thread. */
    private final Map<ColumnFamilyHandle, Long> examinedAt = new HashMap<>();

    private long bytesInLastPeriod;

    TombstoneCleaner(
            RocksdbStore store,
            StoreLife lifecycle,
            Maintenance maintenance,
            DiskSpaceGuard diskSpace,
            DeferredMerges merges,
            DiscardedRanges discards,
            LongSupplier committedBytes,
            long fileSize) {
        this.store = store;
        this.lifecycle = lifecycle;
        this.maintenance = maintenance;
        this.diskSpace = diskSpace;
        this.merges = merges;
        this.discards = discards;
        this.committedBytes = committedBytes;
        this.budget = new WriteBudget(committedBytes, System::nanoTime);
        this.fileSize = fileSize;
    }

    void start() {
        thread.start();
    }

    /** Ends the thread. It uses the store only inside {@link StoreLife#during}, for which a close waits. */
    void stop() {
        store.debts().close();
    }

    /** Called after a defragmentation, which has dropped the tombstones of all writes so far. Thread-safe. */
    void defragmented() {
        budget.spendAll();
    }

    private void run() {
        long periodEnd = System.nanoTime() + PERIOD_NANOS;
        long bytes = 0;
        try {
            boolean compacted = false;
            while (store.debts().await(compacted ? REST_NANOS : 0, periodEnd - System.nanoTime())) {
                compacted = store.debts().due().stream().anyMatch(debt -> attempt(() -> settle(debt)));
                if (System.nanoTime() - periodEnd >= 0) {
                    bytesInLastPeriod = committedBytes.getAsLong() - bytes;
                    attempt(this::adaptMerges);
                    attempt(this::freeDiscarded);
                    if (bytesInLastPeriod < QUIET_BYTES) {
                        attempt(this::compactMostlyDeleted);
                    }
                    bytes = committedBytes.getAsLong();
                    periodEnd = System.nanoTime() + PERIOD_NANOS;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private interface Work {
        boolean run() throws RocksDBException;
    }

    /** Returns true if the work compacted or failed. RocksDB itself fails the next write if an error endangers data. */
    private boolean attempt(Work work) {
        try {
            return lifecycle.during(() -> {
                try {
                    return work.run();
                } catch (RocksDBException e) {
                    throw store.error(e);
                }
            });
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.CLOSED) {
                LOG.log(System.Logger.Level.WARNING, "cannot compact deleted records: " + e.getMessage());
            }
            return true;
        }
    }

    private boolean adaptMerges() throws RocksDBException {
        merges.update(bytesInLastPeriod, bytesInLastPeriod < QUIET_BYTES ? 0 : diskSpace.left());
        return false;
    }

    /** Unlinks the files that a view has kept. A quiet store has no merges that would drop the rest of their range. */
    private boolean freeDiscarded() throws RocksDBException {
        discards.unlink();
        if (bytesInLastPeriod < QUIET_BYTES) {
            discards.compactRemainders(
                    (family, range) -> fits(RewriteEstimate.of(store.db(), family, range.from(), range.to()))
                            && maintenance.compactDiscarded(family, range));
        }
        return false;
    }

    private boolean settle(Due debt) throws RocksDBException {
        ColumnFamilyHandle family = store.families().of(debt.table());
        long tableBytes = store.db().getLongProperty(family, FILE_BYTES);
        long inside = bytesInside(family, debt, tableBytes);
        long otherFiles = merges.isOn(debt.table()) ? DeferredMerges.MAX_MERGED_FILES : OTHER_FILES;
        long bytes = Math.min(
                RewriteEstimate.of(store.db(), family, debt.from(), debt.to()), inside + otherFiles * fileSize);
        long price = TombstoneDebts.MIN_PRICE + bytes / BYTES_PER_SKIP;
        if (bytesInLastPeriod > DeferredMerges.HEAVY_BYTES && inside > fileSize) {
            // A long compaction would occupy the thread that keeps level 0 small, and writes would stall.
            price += debt.skips();
        }
        if (debt.skips() < price) {
            store.debts().defer(debt, price);
            return false;
        }
        if (!budget.allows(bytes, debt.deletions(), debt.skips())) {
            store.debts().defer(debt, debt.skips() + TombstoneDebts.MIN_PRICE);
            return false;
        }
        long horizon = store.horizon();
        // While one view stays open, a second compaction could drop nothing more.
        boolean compacts = horizon != debt.horizon() && fits(bytes);
        try {
            if (compacts) {
                maintenance.compact(family, debt.from(), debt.to());
                // The records that were dropped were read, but not written.
                long dropped = Math.clamp(tableBytes - store.db().getLongProperty(family, FILE_BYTES), 0, bytes);
                budget.spend(bytes - dropped, store.db().getAggregatedLongProperty(FILE_BYTES));
            }
        } finally {
            store.debts().clear(debt, compacts ? horizon : debt.horizon());
        }
        return compacts;
    }

    private long bytesInside(ColumnFamilyHandle family, Due debt, long tableBytes) {
        if (debt.from() == null || Arrays.compareUnsigned(debt.from(), AFTER_USUAL_KEYS) >= 0) {
            return tableBytes;
        }
        try (Slice from = new Slice(debt.from());
                Slice to = new Slice(debt.to() == null ? AFTER_USUAL_KEYS : debt.to())) {
            return store.db()
                    .getApproximateSizes(family, List.of(new Range(from, to)), SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    /**
     * Returns true if a flush and a compaction's output leave the volume's reserve untouched. The input does not count
     * as freed, because a cursor or a snapshot transfer may keep its files.
     */
    private boolean fits(long bytes) throws RocksDBException {
        diskSpace.refresh();
        return diskSpace.left() > maintenance.unflushed() + bytes;
    }

    private boolean compactMostlyDeleted() throws RocksDBException {
        long horizon = store.horizon();
        for (ColumnFamilyHandle family : store.families().all()) {
            // Each deletion has a sequence number. The estimate opens every file, so it waits until enough have passed.
            if (horizon - examinedAt.getOrDefault(family, 0L) >= WriteBudget.MANY_DELETIONS) {
                LiveDataEstimate estimate = LiveDataEstimate.ofFiles(store.db(), family)
                        .plus(LiveDataEstimate.ofMemtables(store.db(), family, 0));
                boolean isDue = estimate.isMostlyDeleted()
                        && estimate.deletions()
                                >= Math.max(
                                        WriteBudget.MANY_DELETIONS, estimate.bytes() / WriteBudget.BYTES_PER_DELETION);
                if (isDue && !fits(estimate.bytes())) {
                    continue;
                }
                examinedAt.put(family, horizon);
                if (isDue) {
                    maintenance.compact(family, null, null);
                }
            }
        }
        return false;
    }
}
