package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.consensus.sharedlog.order.CheckpointStore;
import dev.quoin.consensus.sharedlog.order.Progress;
import dev.quoin.consensus.sharedlog.order.StateChecksums;
import java.io.IOException;

/**
 * Tracks the durable position. This member no longer needs the log records up to that position. This class saves the
 * position locally, and periodically reports it to the other members. The position also advances past records that do
 * not affect the state, so that such records do not accumulate in the log of an idle cluster. Runs on the apply thread.
 */
final class Durability {
    private static final int STEPS = 10;

    /**
     * While the state does not change, at least this many records must separate two reports of the durable position.
     * Each report is itself a record. This number must therefore exceed the number of members, or the members' reports
     * would trigger each other forever.
     */
    private static final int MIN_IDLE_STEP = 64;

    private final CheckpointStore checkpoint;
    private final StateChecksums checksums;
    private final long step;
    private long durable;
    private long reported;
    private long reportedIndex;

    /**
     * Creates the tracker.
     *
     * @param kept the number of records retained for lagging members
     */
    Durability(CheckpointStore checkpoint, StateChecksums checksums, long kept) {
        this.checkpoint = checkpoint;
        this.checksums = checksums;
        this.step = Math.max(1, kept / STEPS);
    }

    /** Records that the state machine is durable up to an index. */
    void reached(long index) {
        durable = Math.max(durable, index);
    }

    /** Returns the durable position. */
    long position() {
        return checkpoint.now().position();
    }

    /**
     * Updates the checkpoint. Returns the position to report, or 0 if the position has not advanced enough since the
     * last report.
     */
    long keep(Progress progress) throws IOException {
        if (!progress.numbering().isKnown() || durable <= progress.numbering().lastFounder()) {
            return 0;
        }
        boolean all = durable >= progress.applied();
        long position = all ? progress.position() : progress.numbering().positionOf(durable);
        long index = Math.min(durable, progress.applied());
        long idleStep = Math.max(step, MIN_IDLE_STEP);
        if (index > checkpoint.now().index() || position - checkpoint.now().position() >= idleStep) {
            checkpoint.durable(index, position, all ? progress.sum() : checksums.at(index));
        }
        // Report only what a restart would resume from.
        position = Math.min(position, checkpoint.now().position());
        if (position - reported < (index > reportedIndex ? step : idleStep)) {
            return 0;
        }
        reported = position;
        reportedIndex = index;
        return position;
    }
}
