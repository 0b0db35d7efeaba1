package dev.quoin.core.watch;

import dev.quoin.core.store.KeyRange;
import dev.quoin.core.store.Store;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** All streams and their watches. While there are no watches, the feed is closed. Used by the hub. */
final class Watchers {
    /** The estimated heap size of a watch and its index entries without its keys, in bytes. */
    private static final int WATCH_BYTES = 320;
    /** The estimated heap size of a {@link WatchStream}, in bytes. */
    private static final int STREAM_BYTES = 1024;

    private final Store store;
    private final Feed feed;
    private final Ring ring;
    private final RetainedHistory history;
    private final WatcherIndex index = new WatcherIndex();
    private final Set<WatchStream> streams = new LinkedHashSet<>();
    /** The heap size of the streams and watches. Any thread may read it. */
    private final AtomicLong heapBytes = new AtomicLong();

    private final AtomicLong shown = new AtomicLong();

    private int count;
    private int slow;

    Watchers(Store store, Feed feed, Ring ring, RetainedHistory history) {
        this.history = history;
        this.store = store;
        this.feed = feed;
        this.ring = ring;
    }

    WatcherIndex index() {
        return index;
    }

    Set<WatchStream> streams() {
        return streams;
    }

    void addStream(WatchStream stream) {
        if (streams.add(stream)) {
            heapBytes.addAndGet(STREAM_BYTES);
        }
    }

    void removeStream(WatchStream stream) {
        if (streams.remove(stream)) {
            heapBytes.addAndGet(-STREAM_BYTES);
        }
    }

    /** Returns the estimated heap size of all streams and watches. Thread-safe. */
    long heapBytes() {
        return heapBytes.get();
    }

    /** Returns the estimated heap size of a watch on a range. */
    static long heapBytes(KeyRange range) {
        byte[] to = range.to();
        return (long) WATCH_BYTES + range.from().length + (to == null ? 0 : to.length);
    }

    /** Thread-safe. */
    void shown(long revision) {
        shown.accumulateAndGet(revision, Math::max);
    }

    int count() {
        return count;
    }

    /** Returns the number of watches that are not live. */
    int slow() {
        return slow;
    }

    /**
     * Adds a watch, which may be up to date or behind.
     *
     * @return the current revision when the watch was added
     */
    long add(Watcher watcher, long start) {
        // Announce the need before reading the store's revisions, so that no later removal misses it.
        history.need(start > 0 ? Math.max(start, store.compacted()) : store.revision() + 1);
        if (count++ == 0) {
            // Open the feed before reading the store's revision, so that no commit is missed. Commits after the opening
            // arrive through the feed. Commits before the opening are included in the revision that is read.
            feed.open();
            ring.restart(store.revision());
        }
        long now = start > 0 ? store.revision() : Math.max(store.revision(), shown.get());
        watcher.start = Math.max(0, start);
        watcher.next = start > 0 ? start : now + 1;
        watcher.resume = start > 0 ? start : now;
        WatchStream stream = watcher.stream();
        watcher.earlierProgressResponses = stream.progressResponses;
        stream.watchers.put(watcher.id(), watcher);
        stream.reportWatches();
        stream.progressWatches += watcher.options().progress() ? 1 : 0;
        stream.horizon = Math.max(stream.horizon, watcher.horizon());
        index.add(watcher);
        heapBytes.addAndGet(heapBytes(watcher.range()));
        return now;
    }

    void remove(Watcher watcher) {
        if (watcher.state == Watcher.State.CLOSED) {
            return;
        }
        setLive(watcher);
        watcher.state = Watcher.State.CLOSED;
        watcher.batch = null;
        WatchStream stream = watcher.stream();
        stream.watchers.remove(watcher.id());
        stream.reportWatches();
        stream.progressWatches -= watcher.options().progress() ? 1 : 0;
        stream.horizonStale = true;
        index.remove(watcher);
        heapBytes.addAndGet(-heapBytes(watcher.range()));
        if (--count == 0) {
            feed.close();
            ring.restart(ring.last());
        }
    }

    /** Marks a watch as behind. */
    void setBehind(Watcher watcher, Watcher.State state) {
        if (watcher.state == Watcher.State.LIVE) {
            watcher.stream().behind++;
            slow++;
        }
        watcher.state = state;
        history.need(watcher.next);
    }

    /** Marks a watch as having received all events that the hub has seen. */
    void setLive(Watcher watcher) {
        if (watcher.state != Watcher.State.LIVE) {
            watcher.stream().behind--;
            slow--;
            watcher.state = Watcher.State.LIVE;
        }
        WatchStream stream = watcher.stream();
        stream.horizon = Math.max(stream.horizon, watcher.horizon());
    }
}
