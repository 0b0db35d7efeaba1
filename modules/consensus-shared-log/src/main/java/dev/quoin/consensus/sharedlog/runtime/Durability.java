package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.consensus.sharedlog.order.History;
import dev.quoin.consensus.sharedlog.order.PlaceKeeper;
import dev.quoin.consensus.sharedlog.order.Progress;
import java.io.IOException;

/**
 * Notes up to where this member needs the log no more: on its disk each time, and for the others now and then. Records
 * without effect count too: a cluster that is idle for long must not keep them. Lives on the thread that applies.
 */
final class Durability {
    private static final int STEPS = 10;

    /**
     * Each report is itself a record. If only such records follow, the next report must wait for more of them than
     * there are members, or the reports would trigger each other forever.
     */
    private static final int MIN_IDLE_STEP = 64;

    private final PlaceKeeper place;
    private final History history;
    private final long step;
    private long durable;
    private long told;
    private long toldIndex;

    /** @param kept how many records members keep for each other */
    Durability(PlaceKeeper place, History history, long kept) {
        this.place = place;
        this.history = history;
        this.step = Math.max(1, kept / STEPS);
    }

    /** The state machine's state is durable up to an index. */
    void reached(long index) {
        durable = Math.max(durable, index);
    }

    /** Returns the position to tell the others, or 0 while there is little new. */
    long keep(Progress progress) throws IOException {
        if (!progress.numbering().isKnown() || durable <= progress.numbering().lastFounder()) {
            return 0;
        }
        boolean all = durable >= progress.applied();
        long position = all ? progress.position() : progress.numbering().positionOf(durable);
        long index = Math.min(durable, progress.applied());
        long idleStep = Math.max(step, MIN_IDLE_STEP);
        if (index > place.now().index() || position - place.now().position() >= idleStep) {
            place.durable(index, position, history.at(position));
        }
        if (position - told < (index > toldIndex ? step : idleStep)) {
            return 0;
        }
        told = position;
        toldIndex = index;
        return position;
    }
}
