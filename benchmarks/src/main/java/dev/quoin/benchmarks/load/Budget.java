package dev.quoin.benchmarks.load;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a phase by time and by request count, whichever is reached first. Shared by all clients. */
final class Budget {
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong taken = new AtomicLong();
    private final long requests;
    private final long beginNanos = System.nanoTime();
    private final long endNanos;
    private final long rate;
    private volatile boolean over;

    Budget(Duration time, long requests) {
        this(time, requests, 0);
    }

    /** Creates a budget with a limit of {@code rate} requests per second, or no rate limit if it is 0. */
    Budget(Duration time, long requests, long rate) {
        this.requests = requests;
        this.rate = rate;
        endNanos = beginNanos + time.toNanos();
    }

    /** Returns the nanoseconds until a request is due, or 0 if it is due already. */
    long early(long number, long now) {
        return Math.max(0, due(number, now) - now);
    }

    /**
     * Returns the time from which a request's latency is measured. With a rate limit, this is the request's scheduled
     * time, even if the client was still busy then. Using the scheduled time avoids coordinated omission, in which a
     * server stall shows up in the latency of only one request per client.
     */
    long due(long number, long now) {
        return rate == 0 ? now : beginNanos + number * SECOND / rate;
    }

    /** Ends the phase now. */
    void end() {
        over = true;
    }

    /** Returns the next request number, starting at 0, or -1 if the budget is exhausted. */
    long take(long now) {
        if (over || now - endNanos >= 0) {
            return -1;
        }
        long number = taken.getAndIncrement();
        return number < requests ? number : -1;
    }
}
