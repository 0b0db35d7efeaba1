package dev.quoin.core.watch;

import dev.quoin.core.store.KeyRange;
import org.jspecify.annotations.Nullable;

/** One watch of a stream. Used by the hub, which owns the fields that are not final. */
final class Watcher {
    /** Where a watch stands. */
    enum State {
        /** Has been told of everything, and is told of what comes. */
        LIVE,
        /** Is behind and waits for its turn to catch up. */
        QUEUED,
        /** Is behind and waits for its stream to take more. */
        PARKED,
        /** Is behind, and its past is being read. */
        CATCHING_UP,
        /** Is behind, and is being sent a revision that is too large for memory. */
        AT_LARGE_REVISION,
        /** Has ended. */
        CLOSED
    }

    private final WatchStream stream;
    private final long id;
    private final KeyRange range;
    private final Options options;

    State state = State.LIVE;
    /**
     * It has been told of everything before this revision; while it is live also of everything that the hub has seen.
     */
    long next;
    /** The revision that it asked to start at, or 0. */
    long start;
    /** Those with the same range. */
    WatcherList peers = WatcherList.NONE;
    /** Where it stands among them. */
    int place;
    /** An idle interval has passed; an event takes this back. */
    boolean progressDue = true;
    /** The turn of catching up that it takes part in. */
    @Nullable
    CatchUpBatch batch;
    /** What a client chooses when it creates a watch. */
    record Options(boolean noPut, boolean noDelete, boolean previous, boolean progress, boolean fragment) {
        boolean wants(boolean deletion) {
            return deletion ? !noDelete : !noPut;
        }

        /** Whether other options lead to the same events in the same form. */
        boolean selectsAs(Options other) {
            return noPut == other.noPut && noDelete == other.noDelete && previous == other.previous;
        }
    }

    Watcher(WatchStream stream, long id, KeyRange range, Options options) {
        this.stream = stream;
        this.id = id;
        this.range = range;
        this.options = options;
    }

    WatchStream stream() {
        return stream;
    }

    long id() {
        return id;
    }

    KeyRange range() {
        return range;
    }

    Options options() {
        return options;
    }

    /**
     * The revision that the hub must have seen before progress can be told without going back or ahead of the start.
     */
    long horizon() {
        return Math.max(start, next - 1);
    }
}
