package dev.quoin.core.peer;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays outgoing snapshots, at most one per member, while this member's data is unchecked. A voter that installed
 * diverged data would help it to a majority. Thread-safe.
 */
public final class SnapshotGate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotGate.class);

    private final Map<Long, Delayed> delayed = new TreeMap<>();
    private boolean isHolding;

    private record Delayed(Closeable source, Completion<Void> done, Runnable send) {}

    SnapshotGate() {}

    /** Delays all snapshots until {@link #release}. */
    public synchronized void hold() {
        isHolding = true;
    }

    /** Returns the members that wait for a snapshot. */
    public synchronized List<Long> waiting() {
        return List.copyOf(delayed.keySet());
    }

    /** Sends the delayed snapshots, and delays no others. */
    public void release() {
        List<Delayed> due;
        synchronized (this) {
            isHolding = false;
            due = List.copyOf(delayed.values());
            delayed.clear();
        }
        due.forEach(snapshot -> snapshot.send.run());
    }

    /** Fails the delayed snapshots, and goes on delaying new ones. */
    public void cancelDelayed() {
        List<Delayed> canceled;
        synchronized (this) {
            canceled = List.copyOf(delayed.values());
            delayed.clear();
        }
        canceled.forEach(snapshot -> refuse(snapshot.source, snapshot.done));
    }

    void pass(long member, Closeable source, Completion<Void> done, Runnable send) {
        boolean isRefused;
        synchronized (this) {
            if (isHolding && delayed.putIfAbsent(member, new Delayed(source, done, send)) == null) {
                LOG.atInfo()
                        .addKeyValue("to", Long.toHexString(member))
                        .log("delaying a snapshot until the initial corruption check ends");
                return;
            }
            isRefused = isHolding;
        }
        if (isRefused) {
            refuse(source, done);
        } else {
            send.run();
        }
    }

    /** Discards the delayed snapshots. Called after the consensus engine has stopped. */
    @Override
    public synchronized void close() {
        delayed.values().forEach(snapshot -> discard(snapshot.source));
        delayed.clear();
    }

    private static void refuse(Closeable source, Completion<Void> done) {
        discard(source);
        done.failed(new ClusterException(ClusterException.Reason.IO, "the initial corruption check has not ended"));
    }

    private static void discard(Closeable source) {
        try {
            source.close();
        } catch (IOException e) {
            LOG.warn("closing a snapshot failed: {}", e.getMessage());
        }
    }
}
