package dev.quoin.consensus.sharedlog.runtime;

import dev.quoin.api.peer.ClusterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Tracks an outage of log reads or appends, with the last error. One thread updates it; any thread may read it. */
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);

    private final String what;
    private volatile String message = "";
    private volatile long since;

    /**
     * Creates a tracker.
     *
     * @param what the operation, for log messages
     */
    Outage(String what) {
        this.what = what;
    }

    void failed(ClusterException cause, long now) {
        record(cause, now, Level.WARN, "retrying");
    }

    /** Records a failure that no retry can resolve. */
    void failedPermanently(ClusterException cause, long now) {
        record(cause, now, Level.ERROR, "this member cannot serve until the cause is fixed and it is restarted");
    }

    private void record(ClusterException cause, long now, Level level, String outlook) {
        String error = String.valueOf(cause.getMessage());
        if (message.isEmpty()) {
            since = now;
        }
        if (!message.equals(error)) {
            LOG.atLevel(level).addKeyValue("error", error).log("cannot {} the shared log; {}", what, outlook);
        }
        message = error;
    }

    void over(long now) {
        if (!message.isEmpty()) {
            LOG.atInfo().addKeyValue("after-ms", (now - since) / 1_000_000).log("can {} the shared log again", what);
            message = "";
        }
    }

    /** Returns the last error, or an empty string if there is no outage. */
    String message() {
        return message;
    }

    /** Returns a one-line description of an outage that has lasted longer than {@code nanos}, or an empty string. */
    String text(long nanos, long now) {
        return isLongerThan(nanos, now) ? "cannot " + what + " the shared log: " + message : "";
    }

    boolean isLongerThan(long nanos, long now) {
        return !message.isEmpty() && now - since > nanos;
    }
}
