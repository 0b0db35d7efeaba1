package dev.quoin.console.call;

import java.util.concurrent.atomic.AtomicLong;

/** The memory budget for responses that are waiting for browsers. Thread-safe. */
final class Room {
    private static final long MOST = 32 << 20;

    private final AtomicLong taken = new AtomicLong();

    void take(long bytes) {
        taken.addAndGet(bytes);
    }

    void giveBack(long bytes) {
        taken.addAndGet(-bytes);
    }

    /** Returns true if the budget allows more responses to be built. */
    boolean isLeft() {
        return taken.get() < MOST;
    }
}
