package dev.quoin.backend.mapdb;

import dev.quoin.api.storage.StorageException;
import dev.quoin.backend.support.Volume;
import dev.quoin.backend.support.layered.Memtable;
import java.io.File;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies memtables to the trees, and limits the growth of the trees. MapDB never frees a node, even after all its
 * records are deleted. To reclaim that space, the writer copies the records to fresh trees. A copy starts once the
 * trees are much larger than they were after the previous copy. Each sync then copies some records, until the fresh
 * trees can replace the old ones. Not thread-safe.
 */
final class Writer {
    /**
     * A copy starts when the trees exceed {@code GROWTH_FACTOR} times their size after the last copy, by more than
     * {@link #MARGIN_PAGES} pages.
     */
    private static final int GROWTH_FACTOR = 2;
    /** The margin for {@link #GROWTH_FACTOR}, in pages. */
    private static final int MARGIN_PAGES = 2048;

    /**
     * A copy also starts if live data fills less than {@code 1 / SHRINK_FACTOR} of the trees. Such a copy is quick,
     * because there is little live data.
     */
    private static final int SHRINK_FACTOR = 4;

    /**
     * Growth triggers a copy only if more than 1 in {@code WRITES_PER_OBSOLETE} writes removes or replaces a record. A
     * bulk load only adds records, so it triggers no copy.
     */
    private static final int WRITES_PER_OBSOLETE = 8;

    /**
     * The ratio of copied data to newly written data in each sync during a copy. Both amounts are measured by
     * {@link TreeCopy#work}. The ratio exceeds 1 so that the copy catches up with newly appended records. The ratio is
     * small because commits wait for the sync.
     */
    private static final int COPY_RATIO = 2;

    private static final int MIN_COPIED = 2 << 20;

    /** A sync moves at most this many pages (32 MiB) from the end of the file. */
    private static final int PACK_STEP = 8192;

    /**
     * The disk counts as nearly full if its free space is less than {@code TIGHT_AT} times the space reserved for
     * deletions.
     */
    private static final int TIGHT_AT = 3;

    private final PageSpace space;
    private final MapdbConfig config;
    private final List<String> tables;
    private WritableVolume volume;
    private Trees trees;
    private @Nullable TreeCopy copying;
    private volatile long freeBytes;

    /**
     * The number of steps left in the current packing. Packing moves pages away from the end of the file, so that the
     * file can shrink. The number of steps is limited, because concurrent writes could keep the end of the file in use
     * forever.
     */
    private long packSteps;

    private boolean reclaimIsPacking;

    // Both counters start at 0 when the store is opened and after each copy.
    private long recordsWritten;
    private long recordsObsoleted;

    Writer(PageSpace space, MapdbConfig config, List<String> tables, boolean onlyReads) {
        this.space = space;
        this.config = config;
        this.tables = tables;
        boolean present = space.state().root().length() > 0;
        volume = new WritableVolume(space, config.dirtyPages());
        space.recycle();
        trees = Trees.writable(volume, present, tables, config.tuning());
        // Commit, so that readers can open any new table.
        trees.db().commit();
        boolean leavesFile = onlyReads && present && Trees.exist(new PageVolume(space, space.state()), tables);
        if (volume.isChanged() && !leavesFile) {
            volume.commit(space.state().root().appliedIndex());
        }
        freeBytes = trees.freeBytes();
    }

    /**
     * Returns the size of the live pages, minus the space that MapDB considers free within those pages. Pages that only
     * open views need are excluded, so that the member notices the cost of a stalled reader. Thread-safe.
     */
    long inUseBytes() {
        return Math.max(0, space.livePages() * PageFile.SIZE - freeBytes);
    }

    /** Returns the space in the file that is neither in use nor retired. Thread-safe. */
    long reusableBytes() {
        return space.freePages() * PageFile.SIZE + freeBytes;
    }

    /** Applies a memtable. If the disk is full, it throws and leaves the trees unchanged. */
    void apply(Memtable writes, long appliedIndex) {
        space.recycle();
        boolean copies = copying != null;
        long work;
        try {
            work = change(writes, appliedIndex);
        } catch (StorageException e) {
            if (!copies || e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            // The copy used up the space and has been abandoned, so retry.
            work = change(writes, appliedIndex);
        }
        try {
            copy(work);
        } catch (StorageException e) {
            if (e.kind() != StorageException.Kind.FULL) {
                throw e;
            }
            abandonCopy();
        }
    }

    private long change(Memtable writes, long appliedIndex) {
        try {
            long work = write(writes);
            trees.db().commit();
            volume.commit(appliedIndex);
            freeBytes = trees.freeBytes();
            return work;
        } catch (StorageException e) {
            reopen();
            throw e;
        }
    }

    private long write(Memtable writes) {
        long[] work = new long[1];
        TreeCopy copy = copying;
        for (int ordinal = 0; ordinal < writes.tables(); ordinal++) {
            int table = ordinal;
            writes.forEach(ordinal, (key, value) -> {
                work[0] += TreeCopy.work(key, value.length);
                recordsWritten++;
                if (TreeCopy.put(trees.of(table), trees.store(), key, value)) {
                    recordsObsoleted++;
                }
                if (copy != null) {
                    copy.write(table, key, value);
                }
            });
        }
        return work[0];
    }

    private void copy(long written) {
        if (copying == null && packSteps == 0 && isWorthCopying()) {
            copying = new TreeCopy(space, config, trees);
        }
        if (copying != null) {
            copy(copying, isTight() ? Long.MAX_VALUE : COPY_RATIO * written + MIN_COPIED);
        }
        // Pack again. The last packing may have failed to shrink the file, because a reader had pinned pages at its
        // end.
        if (copying == null && space.freePages() > space.usedPages() && isTight()) {
            beginPacking();
        }
        if (packSteps > 0) {
            pack();
        }
    }

    /**
     * Returns true if the disk has little space left for other files, such as the log. In that case, the writer
     * finishes a tree copy in one step, so that the pages of the old trees are freed immediately.
     */
    private boolean isTight() {
        File directory = space.directory().toFile();
        return directory.getUsableSpace() < TIGHT_AT * Volume.kept(directory.getTotalSpace());
    }

    private boolean isWorthCopying() {
        long used = space.livePages();
        long live = inUseBytes();
        boolean grown = used > GROWTH_FACTOR * space.state().root().copiedPages() + MARGIN_PAGES
                && recordsObsoleted * WRITES_PER_OBSOLETE > recordsWritten;
        boolean emptied = used > MARGIN_PAGES && live < used * PageFile.SIZE / SHRINK_FACTOR;
        long room = Volume.usable(space.directory()) + space.freePages() * PageFile.SIZE;
        return (grown || emptied) && live < room;
    }

    private boolean copy(TreeCopy copy, long work) {
        if (!copy.step(work)) {
            return false;
        }
        copy.trees().db().commit();
        copy.volume().commit(space.state().root().appliedIndex());
        volume = copy.volume();
        trees = copy.trees();
        freeBytes = trees.freeBytes();
        copying = null;
        recordsWritten = 0;
        recordsObsoleted = 0;
        if (space.freePages() > space.usedPages()) {
            beginPacking();
        }
        return true;
    }

    /** Runs one step of returning space to the file system. Returns false when finished. */
    boolean reclaimStep() {
        space.recycle();
        try {
            if (!reclaimIsPacking) {
                // Cancel any packing: the copy replaces all pages, so moving them first would be wasted work.
                packSteps = 0;
                TreeCopy copy = copying == null ? new TreeCopy(space, config, trees) : copying;
                copying = copy;
                if (!copy(copy, MIN_COPIED)) {
                    return true;
                }
                beginPacking();
            }
            if (packSteps > 0) {
                pack();
            }
            reclaimIsPacking = packSteps > 0;
            return reclaimIsPacking;
        } catch (StorageException e) {
            reopen();
            throw e;
        }
    }

    private void beginPacking() {
        packSteps = space.usedPages() / PACK_STEP + 2;
    }

    /** Does one step of returning free pages to the file system. */
    private void pack() {
        long remaining = packSteps - 1;
        // A step that fails ends the packing.
        packSteps = 0;
        try {
            if (!space.pack(remaining == 0 || isTight() ? Long.MAX_VALUE : PACK_STEP)) {
                packSteps = remaining;
            }
        } finally {
            // Truncation can fail after the moved pages are committed.
            volume.moved();
        }
    }

    /** Discards uncommitted changes in the trees and in any copy. */
    private void reopen() {
        abandonCopy();
        reclaimIsPacking = false;
        volume.rollback();
        volume = new WritableVolume(space, config.dirtyPages());
        trees = Trees.writable(volume, true, tables, config.tuning());
    }

    private void abandonCopy() {
        if (copying != null) {
            copying.abandon();
            copying = null;
        }
    }
}
