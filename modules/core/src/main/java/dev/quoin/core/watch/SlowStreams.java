package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import java.util.concurrent.TimeUnit;

/**
 * Tells {@link RetainedHistory} which revisions the watches still need. A stream whose client has stopped reading does
 * not count, so that it cannot keep a compaction from freeing space. Used by the hub.
 */
final class SlowStreams {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The number of checks without progress after which a client has stopped reading. */
    private static final int MAX_IDLE_CHECKS = 5;

    private final Agent agent;
    private final Watchers watchers;
    private final Ring ring;
    private final RetainedHistory history;
    private boolean isScheduled;

    SlowStreams(Agent agent, Watchers watchers, Ring ring, RetainedHistory history) {
        this.agent = agent;
        this.watchers = watchers;
        this.ring = ring;
        this.history = history;
    }

    /** Called at the end of each turn of the hub. */
    void turn() {
        if (watchers.slow() == 0) {
            history.needOnlyFrom(watchers.count() == 0 ? Long.MAX_VALUE : ring.last() + 1);
        } else if (!isScheduled) {
            isScheduled = true;
            agent.schedule(CHECK_NANOS, this::check);
        }
    }

    /** Returns true if a stream has events waiting, and its client has read nothing during the last checks. */
    static boolean hasStoppedReading(WatchStream stream) {
        return stream.behind > 0 && stream.idleChecks > MAX_IDLE_CHECKS;
    }

    private void check() {
        isScheduled = false;
        long first = ring.last() + 1;
        for (WatchStream stream : watchers.streams()) {
            boolean isBlocked = stream.behind > 0 && !stream.call().isReady();
            stream.idleChecks = isBlocked ? Math.min(stream.idleChecks + 1, MAX_IDLE_CHECKS + 1) : 0;
            if (stream.behind > 0 && stream.idleChecks <= MAX_IDLE_CHECKS) {
                for (Watcher watcher : stream.watchers.values()) {
                    first = watcher.state == Watcher.State.LIVE ? first : Math.min(first, watcher.next);
                }
            }
        }
        history.needOnlyFrom(first);
        turn();
    }
}
