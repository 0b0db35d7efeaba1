package dev.quoin.control.volume;

import dev.quoin.api.consensus.ConsensusNode;
import dev.quoin.control.view.Space;
import dev.quoin.core.maintenance.LogTrimmer;
import dev.quoin.core.store.Store;

/** Tracks whether the volumes of the store and the log can take more data. Checked by one thread. */
public final class Volumes {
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
    private volatile Space space = Space.AMPLE;

    public Volumes(Store store, ConsensusNode consensus, LogTrimmer syncs) {
        this.store = store;
        this.consensus = consensus;
        this.syncs = syncs;
    }

    /** Measures the free space. */
    void check() {
        long freeBytes = Math.min(store.backend().room(), consensus.room());
        long resumeBytes = Math.clamp(store.inUseBytes(), MIN_BYTES, RESUME_BYTES);
        // This margin exceeds the usual difference between the file sizes of two members.
        long ampleBytes = Math.clamp(store.inUseBytes() / 2, RESUME_BYTES, AMPLE_BYTES);
        if (syncs.isFull() || freeBytes <= (space == Space.FULL ? resumeBytes : 0)) {
            space = Space.FULL;
        } else {
            space = freeBytes > ampleBytes ? Space.AMPLE : Space.LOW;
        }
    }

    /** Returns the result of the last check. Thread-safe. */
    public Space space() {
        return space;
    }
}
