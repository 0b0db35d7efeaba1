package dev.quoin.api.support;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs the remedy for one cause of {@code etcdserver: too many requests}, at most every 10 seconds. The response cannot
 * name the remedy, because etcd's Go client recognizes the error by its exact text. Thread-safe.
 */
public final class OverloadLog {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<String> log;
    private final String message;
    private boolean hasLogged;
    private long loggedAt;

    /** Creates a log that passes its lines to {@code log}. */
    public OverloadLog(Consumer<String> log, String cause, String remedy) {
        this.log = log;
        message = "refusing requests, because " + cause + "; " + remedy;
    }

    /** Records a refusal at a time on the monotonic clock. */
    public synchronized void refused(long nowNanos) {
        if (!hasLogged || nowNanos - loggedAt >= PAUSE_NANOS) {
            hasLogged = true;
            loggedAt = nowNanos;
            log.accept(message);
        }
    }
}
