package dev.quoin.core.watch;

import dev.quoin.core.store.Event;
import dev.quoin.core.store.RevisionEvents;
import dev.quoin.core.store.Store;
import java.util.List;
import java.util.Objects;

/** Delivers applied revisions to the watches that are up to date, several batches at a time. Used by the hub. */
final class LiveDispatcher {
    /** The maximum number of batches per turn, so that the hub's other work is not starved. */
    private static final int BATCHES_PER_TURN = 64;

    private final Store store;
    private final Feed feed;
    private final Ring ring;
    private final Watchers watchers;
    private final WatchSender outlet;
    private final CatchUp catchUp;
    private final Selections selections = new Selections();

    LiveDispatcher(Store store, Feed feed, Ring ring, Watchers watchers, WatchSender outlet, CatchUp catchUp) {
        this.store = store;
        this.feed = feed;
        this.ring = ring;
        this.watchers = watchers;
        this.outlet = outlet;
        this.catchUp = catchUp;
    }

    /** Delivers the batches that have arrived in the feed. */
    void turn() {
        List<RevisionEvents> batch;
        int batches = Math.min(BATCHES_PER_TURN, store.tuning().watchTurn());
        for (int i = 0; i < batches && (batch = feed.poll()) != null; i++) {
            for (RevisionEvents revision : batch) {
                take(revision);
            }
        }
        deliver();
        if (feed.takeLost()) {
            skipTo(store.revision());
        }
    }

    private void take(RevisionEvents source) {
        // Skip revisions that were already seen, or that arrive after the last watch has ended.
        if (source.revision() <= ring.last() || watchers.count() == 0) {
            return;
        }
        if (source.isLarge()) {
            deliver();
            skipTo(source.revision());
            return;
        }
        if (source.revision() > ring.last() + 1) {
            deliver();
            skipTo(source.revision() - 1);
        }
        SharedRevision revision = new SharedRevision(source);
        ring.add(revision);
        List<Event> events = revision.events();
        for (int i = 0; i < events.size(); i++) {
            int eventIndex = i;
            Event event = events.get(i);
            watchers.index().find(event.key(), list -> selections.add(list, revision, eventIndex));
        }
    }

    private void deliver() {
        for (WatcherList list : selections.touched()) {
            // Iterate backwards, because removing a watch moves the last one into its slot.
            for (int i = list.size() - 1; i >= 0; i--) {
                deliver(list.get(i), Objects.requireNonNull(list.selection));
            }
        }
        selections.clear();
        ring.trim(watchers.slow() > 0);
    }

    private void deliver(Watcher watcher, Selection selection) {
        Delivery delivery = watcher.state == Watcher.State.LIVE ? selection.of(watcher) : null;
        if (delivery == null) {
            return;
        }
        if (watcher.stream().canSend()) {
            outlet.send(watcher, delivery, delivery.last());
        } else {
            watcher.next = delivery.revision(0);
            catchUp.park(watcher);
        }
    }

    /**
     * Handles a gap in the feed that ends at revision {@code to}. Live watches that have missed revisions are now
     * behind, and catch up from the revision log.
     */
    private void skipTo(long to) {
        long seen = ring.last();
        if (to <= seen) {
            return;
        }
        ring.restart(to);
        for (WatchStream stream : watchers.streams()) {
            for (Watcher watcher : stream.watchers.values()) {
                if (watcher.state == Watcher.State.LIVE && watcher.next <= to) {
                    watcher.next = Math.max(watcher.next, seen + 1);
                    catchUp.add(watcher);
                }
            }
        }
    }
}
