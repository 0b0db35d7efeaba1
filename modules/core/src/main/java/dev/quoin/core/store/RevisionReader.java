package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the events of past revisions from the revision log, for watchers that are behind. Used by one thread. */
public final class RevisionReader implements AutoCloseable {
    /**
     * The number of bytes that each scanned row counts toward {@code maxBytes}. With this fixed cost, the limit bounds
     * time as well as memory.
     */
    private static final int ROW_BYTES = 100;

    private final StoreView view;
    private final Cursor rows;
    private final long maxBytes;
    private boolean on;

    /**
     * Opens a reader.
     *
     * @param from the first revision; not less than the compacted revision
     * @param maxBytes the size above which a revision is reported as {@linkplain RevisionEvents#isLarge large}
     */
    public RevisionReader(StoreView view, long from, long maxBytes) {
        this.view = view;
        this.maxBytes = maxBytes;
        // The upper bound hides any rows of the next revision, which may be only partly committed.
        rows = view.backend().cursor(Tables.LOG, LogRow.lowerBound(from), LogRow.lowerBound(view.revision() + 1));
        on = rows.first();
    }

    /** Returns the revision of the view. When {@link #next} returns null, all revisions up to it have been read. */
    public long viewRevision() {
        return view.revision();
    }

    /**
     * Returns the events of the next revision, or null at the end. Only events whose keys match {@code wanted} are
     * included, so the list of events may be empty. The reader cannot continue after it has returned a large revision.
     *
     * @param withPrevious whether the events carry the previous versions
     */
    public @Nullable RevisionEvents next(Predicate<byte[]> wanted, boolean withPrevious) {
        if (!on) {
            return null;
        }
        long revision = LogRow.revision(rows.key());
        List<OrderedEvent> found = new ArrayList<>();
        long bytes = 0;
        while (on && LogRow.revision(rows.key()) == revision) {
            if (bytes > maxBytes) {
                return RevisionEvents.large(revision);
            }
            LogRow row = LogRow.read(rows.key(), rows.value());
            bytes += ROW_BYTES;
            if (wanted.test(row.key())) {
                for (Change change : row.changes()) {
                    bytes += collect(change, withPrevious, found);
                }
            }
            on = rows.next();
        }
        found.sort(Comparator.comparingInt(OrderedEvent::sub));
        return new RevisionEvents(
                revision, found.stream().map(OrderedEvent::event).toList());
    }

    /** Adds the event of a change, and returns its size in memory. */
    private int collect(Change change, boolean withPrevious, List<OrderedEvent> found) {
        Event event = change.event(view, withPrevious);
        found.add(new OrderedEvent(change.sub(), event));
        return event.footprint();
    }

    @Override
    public void close() {
        rows.close();
    }

    private record OrderedEvent(int sub, Event event) {}
}
