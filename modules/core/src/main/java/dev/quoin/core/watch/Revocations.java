package dev.quoin.core.watch;

import dev.quoin.api.host.Agent;
import dev.quoin.core.store.KeyRange;
import dev.quoin.protocol.error.EtcdError;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Ends the watches that have lost their permission. Used by the hub.
 *
 * <p>Invariant: events are sent only while the stream {@linkplain WatchStream#isAuthorized is authorized} at the
 * current version of the permissions. That is tested after the events have been read, so no event that follows a
 * revocation in the log is sent. Until its stream has been checked again, a watch is parked, and keeps its position.
 *
 * <p>If no watch of a stream remains, the stream ends with a status after which clients reopen it. They then log in
 * again, or get etcd's refusal for each watch. A cancel response is less visible, because the Go client drops its
 * reason and some libraries ignore it. It is used only to spare the stream's other watches.
 */
final class Revocations {
    /** The interval at which an external user's token is checked. That may cost a signature verification. */
    private static final long EXPIRY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final StreamPermissions permissions;
    private final Agent agent;
    private final Watchers watchers;
    private final WatchSender outlet;
    private final Consumer<WatchStream> end;

    /** The version at which all streams were last checked. Written by the hub. */
    private volatile long checked;

    /**
     * Creates the check.
     *
     * @param end ends a stream that has lost its access
     */
    Revocations(
            StreamPermissions permissions,
            Agent agent,
            Watchers watchers,
            WatchSender outlet,
            Consumer<WatchStream> end) {
        this.permissions = permissions;
        this.agent = agent;
        this.watchers = watchers;
        this.outlet = outlet;
        this.end = end;
        checked = permissions.version();
    }

    /** Returns true if the permissions have changed since the last turn. Thread-safe. */
    boolean isDue() {
        return checked != permissions.version();
    }

    /** Checks all streams if the permissions have changed. */
    void turn() {
        if (isDue()) {
            checked = permissions.version();
            for (WatchStream stream : List.copyOf(watchers.streams())) {
                check(stream);
                // Resumes the watches and requests that have waited for the check.
                stream.onReady();
            }
        }
    }

    /** Checks a stream unless it is authorized at the current version. */
    void check(WatchStream stream) {
        if (!stream.isAuthorized()) {
            authorize(stream);
        }
        if (!stream.ended && stream.expiryTimer == null && stream.reader().expires()) {
            stream.expiryTimer = agent.schedule(EXPIRY_CHECK_NANOS, () -> {
                stream.expiryTimer = null;
                authorize(stream);
                // The hub then serves the stream, which sets the next timer.
                stream.onReady();
            });
        }
    }

    /** Compares by identity, because the reader returns the same test for unchanged permissions. */
    private void authorize(WatchStream stream) {
        // Read the version first. If the permissions change during the check, the stream is checked again.
        stream.authorizedVersion = permissions.version();
        Predicate<KeyRange> readable = stream.reader().readable();
        if (readable == stream.authorizedBy) {
            return;
        }
        stream.authorizedBy = readable;
        List<Watcher> denied = stream.watchers.values().stream()
                .filter(watcher -> !readable.test(watcher.range()))
                .toList();
        // No cancel response can interrupt a large revision.
        if (!denied.isEmpty() && (denied.size() == stream.watchers.size() || stream.isReserved)) {
            if (!stream.reader().needsLogin()) {
                // These watches cannot resume, so they get no resume point.
                denied.forEach(watchers::remove);
            }
            end.accept(stream);
        } else {
            denied.forEach(watcher -> outlet.end(watcher, EtcdError.PERMISSION_DENIED.text()));
        }
    }
}
