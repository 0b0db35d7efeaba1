package dev.quoin.core.maintenance;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.core.store.Store;

/** Tracks whether the volumes of the store and the log can take more data. Used by one thread. */
final class Volumes {
    /** A full volume counts as full until its free space exceeds this threshold, so that its state does not flap. */
    private static final long RESUME_BYTES = 16 << 20;
    /**
     * The minimum of the free space threshold at which a volume stops counting as full. The threshold is normally
     * {@link #RESUME_BYTES}. If the store is smaller than that, the threshold is the store's size, so that a small
     * volume can also recover.
     */
    private static final long MIN_BYTES = 1 << 20;
    /** Free space above this size always counts as ample. */
    private static final long AMPLE_BYTES = 1 << 30;

    private final Store store;
    private final ConsensusNode consensus;
    private final LogTrimmer syncs;
    private boolean isFull;
    private boolean isAmple;

    Volumes(Store store, ConsensusNode consensus, LogTrimmer syncs) {
        this.store = store;
        this.consensus = consensus;
        this.syncs = syncs;
    }

    /** Checks the free space, and returns true if a volume is full. */
    boolean areFull() {
        long freeBytes = Math.min(store.backend().room(), consensus.room());
        long resumeBytes = Math.clamp(store.inUseBytes(), MIN_BYTES, RESUME_BYTES);
        isFull = syncs.isFull() || freeBytes <= (isFull ? resumeBytes : 0);
        isAmple = !isFull && freeBytes > Math.clamp(store.inUseBytes() / 2, RESUME_BYTES, AMPLE_BYTES);
        return isFull;
    }

    /**
     * Returns true if the volumes were far from full at the last {@link #areFull}. The margin exceeds the usual
     * difference between the file sizes of two members.
     */
    boolean wereAmple() {
        return isAmple;
    }
}
