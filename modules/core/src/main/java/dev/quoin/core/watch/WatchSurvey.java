package dev.quoin.core.watch;

import dev.quoin.api.transport.Call;
import dev.quoin.core.store.KeyRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Collects the facts about watches that the health checks need. The hub fills a bounded snapshot on request, and
 * publishes it. Thread-safe; never waits for the hub.
 */
public final class WatchSurvey {
    private static final int MAX_BLOCKED = 1000;
    private static final int MAX_KEY_WATCHES = 10_000;

    /** Bounds the time for which a survey occupies the hub. */
    private static final int MAX_VISITED = 200_000;

    private static final Snapshot EMPTY = new Snapshot(List.of(), List.of());

    private final WatchHub hub;
    private final AtomicBoolean isPending = new AtomicBoolean();
    private volatile Snapshot last = EMPTY;

    /** The result of one survey. */
    public record Snapshot(List<BlockedStream> blocked, List<KeyWatch> keyWatches) {}

    /**
     * A stream that has events waiting, and whose client has read nothing for several seconds.
     *
     * @param range the range of the watch that is furthest behind
     * @param nextRevision the next revision of that watch
     */
    public record BlockedStream(Call call, KeyRange range, long nextRevision) {}

    /** A watch of one key from a given revision. */
    public record KeyWatch(KeyRange range, long startRevision, boolean onlyDeletions) {}

    public WatchSurvey(WatchHub hub) {
        this.hub = hub;
    }

    public Snapshot last() {
        return last;
    }

    /** Requests a new snapshot, unless one is pending. */
    public void refresh() {
        if (hub.stats().watches() == 0) {
            last = EMPTY;
        } else if (!isPending.getAndSet(true)) {
            hub.show(streams -> {
                last = take(streams);
                isPending.set(false);
            });
        }
    }

    private static Snapshot take(Collection<WatchStream> streams) {
        List<BlockedStream> blocked = new ArrayList<>();
        List<KeyWatch> keyWatches = new ArrayList<>();
        int visited = 0;
        for (WatchStream stream : streams) {
            boolean isBlocked = SlowStreams.hasStoppedReading(stream) && blocked.size() < MAX_BLOCKED;
            Watcher slowest = null;
            for (Watcher watcher : stream.watchers.values()) {
                if (++visited > MAX_VISITED && (!isBlocked || slowest != null)) {
                    break;
                }
                if (watcher.state != Watcher.State.LIVE && (slowest == null || watcher.next < slowest.next)) {
                    slowest = watcher;
                }
                if (watcher.range().single() && watcher.start > 0 && keyWatches.size() < MAX_KEY_WATCHES) {
                    keyWatches.add(new KeyWatch(
                            watcher.range(), watcher.start, watcher.options().noPut()));
                }
            }
            if (isBlocked && slowest != null) {
                blocked.add(new BlockedStream(stream.call(), slowest.range(), slowest.next));
            }
        }
        return new Snapshot(blocked, keyWatches);
    }
}
