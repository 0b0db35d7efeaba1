package dev.quoin.ctl.command.view;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An asynchronous query that is repeated on every poll. If a response is slow, the previous result is reused for a
 * limited time, so that the caller need not wait. This class is not thread-safe.
 */
final class PolledQuery<T> {
    private final Supplier<T> query;
    private @Nullable CompletableFuture<T> result;
    private @Nullable T last;
    private long startedAt;

    /**
     * Creates a query.
     *
     * @param query the blocking call, which runs on a separate thread
     */
    PolledQuery(Supplier<T> query) {
        this.query = query;
    }

    /** Starts the query, unless one is still pending. */
    void start() {
        if (result == null) {
            startedAt = System.nanoTime();
            result = CompletableFuture.supplyAsync(
                    query, task -> Thread.ofVirtual().start(task));
        }
    }

    /**
     * Waits for the pending query and returns its result. If the deadline passes first, the previous result is returned
     * instead. If there is no valid previous result, a fallback is returned.
     *
     * @param until the deadline, on the {@link System#nanoTime} clock
     * @param valid how long the previous result stays valid, measured from the start of the pending query
     * @param fallback computes the fallback from the time spent waiting
     */
    T result(long until, Duration valid, Function<Duration, T> fallback) throws InterruptedException {
        CompletableFuture<T> awaited = result;
        if (awaited == null) {
            throw new IllegalStateException("no query is pending");
        }
        try {
            T given = awaited.get(Math.max(0, until - System.nanoTime()), TimeUnit.NANOSECONDS);
            result = null;
            last = given;
            return given;
        } catch (TimeoutException e) {
            Duration waited = Duration.ofNanos(System.nanoTime() - startedAt);
            T before = last;
            return before != null && waited.compareTo(valid) < 0 ? before : fallback.apply(waited);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
