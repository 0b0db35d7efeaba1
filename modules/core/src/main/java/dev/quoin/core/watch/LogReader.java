package dev.quoin.core.watch;

import dev.quoin.api.storage.Cursor;
import dev.quoin.core.store.Event;
import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.LogRow;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.RevisionReader;
import dev.quoin.core.store.StoreView;
import dev.quoin.core.store.Tables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads past revisions from the revision log. Runs on its own agent because it reads from disk. */
final class LogReader {
    private static final Logger LOG = LoggerFactory.getLogger(LogReader.class);

    private final RetainedHistory history;
    private final WatchLimits limits;

    LogReader(RetainedHistory history, WatchLimits limits) {
        this.history = history;
        this.limits = limits;
    }

    /**
     * The result of one read.
     *
     * @param revisions the revisions that have matching events
     * @param through the last revision that was examined
     * @param largeFollows true if the revision after {@code through} is too large for memory
     * @param compacted the first revision that can still be read
     * @param failure the reason why the read failed, or null
     */
    record Page(
            List<SharedRevision> revisions,
            long through,
            boolean largeFollows,
            long compacted,
            @Nullable String failure) {}

    /** Reads from a revision up to the limits of one turn. */
    Page read(long from, WatchedKeys interest, boolean previous) {
        try {
            return history.read(from, view -> readPage(view, from, interest, previous));
        } catch (RuntimeException e) {
            // Corrupt history fails only the watches that read it, not the server.
            LOG.error("cannot read past revisions for watches, from revision {}", from, e);
            return new Page(
                    List.of(), from - 1, false, -1, "etcdserver: cannot read past revisions: " + e.getMessage());
        }
    }

    /**
     * Returns the ranges in which a revision changed nothing. Costs one seek per range. If the revision cannot be read,
     * returns no range, and leaves the error to the reader of that revision.
     */
    Set<KeyRange> untouched(long revision, List<KeyRange> ranges) {
        try {
            return history.read(revision, view -> untouched(view, revision, ranges));
        } catch (RuntimeException e) {
            LOG.debug("cannot probe revision {} for watches", revision, e);
            return Set.of();
        }
    }

    private static Set<KeyRange> untouched(StoreView view, long revision, List<KeyRange> ranges) {
        Set<KeyRange> untouched = Collections.newSetFromMap(new IdentityHashMap<>());
        for (KeyRange range : view.compacted() > revision ? List.<KeyRange>of() : ranges) {
            byte[] to = range.to();
            byte[] end = to == null ? LogRow.lowerBound(revision + 1) : LogRow.key(revision, to);
            try (Cursor rows = view.backend().cursor(Tables.LOG, LogRow.key(revision, range.from()), end)) {
                if (!rows.first()) {
                    untouched.add(range);
                }
            }
        }
        return untouched;
    }

    private Page readPage(StoreView view, long from, WatchedKeys interest, boolean previous) {
        long compacted = view.compacted();
        try (RevisionReader reader = new RevisionReader(view, Math.max(from, compacted), limits.largeRevisionBytes())) {
            List<SharedRevision> revisions = new ArrayList<>();
            long through = from - 1;
            long bytes = 0;
            for (int seen = 0; seen < limits.catchUpRevisions() && bytes < limits.catchUpBytes(); seen++) {
                RevisionEvents next = reader.next(interest::includes, previous);
                if (next == null) {
                    return new Page(revisions, reader.viewRevision(), false, compacted, null);
                }
                if (next.isLarge()) {
                    return new Page(revisions, next.revision() - 1, true, compacted, null);
                }
                through = next.revision();
                if (!next.events().isEmpty()) {
                    SharedRevision revision = new SharedRevision(through > compacted ? next : bare(next));
                    revisions.add(revision);
                    bytes += revision.footprint();
                }
            }
            return new Page(revisions, through, false, compacted, null);
        }
    }

    /**
     * Strips the previous versions from a revision's events. This is needed when a watch starts at the compacted
     * revision. The events of that revision can still be read, but their previous versions count as deleted once a
     * member has applied the compaction.
     */
    private static RevisionEvents bare(RevisionEvents source) {
        return new RevisionEvents(
                source.revision(),
                source.events().stream()
                        .map(event -> new Event(event.deletion(), event.key(), event.record(), null))
                        .toList());
    }
}
