package dev.quoin.core.watch;

import dev.quoin.core.store.Change;
import dev.quoin.core.store.Event;
import dev.quoin.core.store.RevisionChanges;
import dev.quoin.core.store.StoreView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a revision that is too large for memory. The events for one watch are read from the store page by page.
 *
 * <p>The {@code watch-log} thread runs {@link #readPage}, and the hub calls the other methods between two reads. It
 * keeps no view between pages, because a slow client would pin the backend's memory and disk space.
 */
final class LargeRevision {
    private static final Logger LOG = LoggerFactory.getLogger(LargeRevision.class);

    private final Watcher watcher;
    private final long revision;
    private final int pageBytes;

    private @Nullable RevisionChanges changes;
    private boolean withPrevious;
    private long size;
    private long events;
    private long unread;

    /** An encoded event that did not fit in the last page. */
    private byte @Nullable [] carried;

    private List<ByteBuffer> pages = new ArrayList<>();
    private boolean isCompacted;
    private @Nullable String failure;

    /** Creates a reader whose pages hold at most {@code pageBytes}. A larger event gets a page of its own. */
    LargeRevision(Watcher watcher, long revision, int pageBytes) {
        this.watcher = watcher;
        this.revision = revision;
        this.pageBytes = pageBytes;
    }

    /** Reads the next page. The first call also measures all events. The first page follows the last. */
    void readPage(RetainedHistory history) {
        try {
            isCompacted = !history.read(revision, view -> readPage(view));
        } catch (RuntimeException e) {
            LOG.error("cannot read revision {} for a watch", revision, e);
            failure = "etcdserver: cannot read past revisions: " + e.getMessage();
        }
    }

    /** Returns false if the view lacks the events. */
    private boolean readPage(StoreView view) {
        // The compacted revision can be watched, but the versions that it replaced are gone.
        if (view.compacted() > revision || (withPrevious && view.compacted() == revision)) {
            return false;
        }
        boolean isFirst = changes == null;
        try (RevisionChanges open = changes == null ? RevisionChanges.of(view, revision, watcher.range()) : changes) {
            changes = open;
            if (isFirst) {
                withPrevious = watcher.options().wantsPrevious(revision) && view.compacted() < revision;
                measure(view, open);
            }
            if (unread == 0) {
                unread = size;
                open.rewind();
            }
            fill(view, open);
        }
        return true;
    }

    private void measure(StoreView view, RevisionChanges all) {
        for (Change change = nextWanted(view, all); change != null; change = nextWanted(view, all)) {
            Event event = change.event(view, false);
            size += SharedRevision.encodedSize(event, withPrevious ? change.previousLength(view) : -1);
            events++;
        }
    }

    private void fill(StoreView view, RevisionChanges all) {
        if (unread == 0) {
            return;
        }
        byte[] event = carried == null ? nextEncoded(view, all) : carried;
        ByteBuffer page = ByteBuffer.allocate(Math.max(event.length, (int) Math.min(unread, pageBytes)));
        while (event != null && event.length <= page.remaining()) {
            page.put(event);
            unread -= event.length;
            event = unread == 0 ? null : nextEncoded(view, all);
        }
        carried = event;
        pages.add(page.flip());
    }

    /** Returns the next event, which must exist and be as large as it was when it was measured. */
    private byte[] nextEncoded(StoreView view, RevisionChanges all) {
        Change change = nextWanted(view, all);
        Event event = change == null ? null : change.event(view, withPrevious);
        byte[] encoded = event == null ? null : SharedRevision.encode(event, event.previous());
        if (encoded == null || encoded.length > unread) {
            throw new IllegalStateException("the events of revision " + revision + " differ from their stored sizes");
        }
        return encoded;
    }

    private @Nullable Change nextWanted(StoreView view, RevisionChanges all) {
        Change change = all.next(view);
        while (change != null && !watcher.options().wants(change.isDeletion())) {
            change = all.next(view);
        }
        return change;
    }

    Watcher watcher() {
        return watcher;
    }

    long revision() {
        return revision;
    }

    /**
     * Returns the total size that the events take when they are encoded in a response. Valid after the first page has
     * been read.
     */
    long size() {
        return size;
    }

    /** Returns the number of events. Valid after the first page. */
    long events() {
        return events;
    }

    /** Returns true if the last page has been read. Valid after the first page. */
    boolean isRead() {
        return unread == 0;
    }

    /** Returns the pages that were read since the last call. */
    List<ByteBuffer> takePages() {
        List<ByteBuffer> taken = pages;
        pages = new ArrayList<>();
        return taken;
    }

    /** Returns true if a compaction has removed the remaining events. */
    boolean isCompacted() {
        return isCompacted;
    }

    /** Returns why the store could not be read, or null. */
    @Nullable
    String failure() {
        return failure;
    }
}
