package dev.quoin.transport.http.gateway;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for large responses that are being converted to JSON. The heap memory that a conversion needs is
 * several times the size of the response. Thread-safe.
 */
public final class ResponseMemory {
    /** Smaller responses are not counted. */
    private static final long SMALL = 64 << 10;

    private final long max;
    private final AtomicLong taken = new AtomicLong();

    /**
     * Creates a budget.
     *
     * @param max the limit in bytes of encoded messages
     */
    public ResponseMemory(long max) {
        this.max = max;
    }

    Share share() {
        return new Share();
    }

    /** The amount of the budget that one response uses. */
    final class Share {
        private long mine;
        private boolean over;

        /** Raises this response's share to a total of {@code bytes}. Returns false if that exceeds the budget. */
        synchronized boolean take(long bytes) {
            if (over || bytes <= Math.max(mine, SMALL)) {
                return true;
            }
            long more = bytes - mine;
            mine = bytes;
            return taken.addAndGet(more) <= max;
        }

        /** Returns this share to the budget. Later calls to {@code take} have no effect. */
        synchronized void end() {
            over = true;
            taken.addAndGet(-mine);
            mine = 0;
        }
    }
}
