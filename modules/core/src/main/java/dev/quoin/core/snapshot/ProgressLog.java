package dev.quoin.core.snapshot;

import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the progress of a member's work on a whole store every 5 seconds. Used by one thread at a time. */
public final class ProgressLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressLog.class);
    private static final long INTERVAL_NANOS = 5_000_000_000L;

    private final LongSupplier nanoTime;
    private final String message;
    private long loggedAt;

    /** Starts the first interval. */
    public ProgressLog(LongSupplier nanoTime, String message) {
        this.nanoTime = nanoTime;
        this.message = message;
        this.loggedAt = nanoTime.getAsLong();
    }

    /** Updates the progress. The total is 0 if it is unknown. */
    public void show(long bytes, long totalBytes) {
        long now = nanoTime.getAsLong();
        if (now - loggedAt < INTERVAL_NANOS) {
            return;
        }
        loggedAt = now;
        var line = LOG.atInfo().addKeyValue("bytes", bytes);
        if (totalBytes > 0) {
            line = line.addKeyValue("total-bytes", totalBytes)
                    .addKeyValue("percent", Math.min(100, 100 * bytes / totalBytes));
        }
        line.log(message);
    }
}
