package dev.quoin.console.call;

import java.util.concurrent.atomic.AtomicLong;

/** The memory budget for responses that are waiting for browsers. Thread-safe. */
final class ResponseBudget {
    private static final long MAX_BYTES = 32 << 20;

    private final AtomicLong taken = new AtomicLong();

    void take(long bytes) {
        taken.addAndGet(bytes);
    }

    void release(long bytes) {
        taken.addAndGet(-bytes);
    }

    /** Returns true if the budget allows more responses to be built. */
    boolean hasCapacity() {
        return taken.get() < MAX_BYTES;
    }
}
