package dev.quoin.transport.http.gateway;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for large responses during conversion to JSON, which takes several times their size on the heap.
 * Thread-safe.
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

    /** The usage of one response. */
    final class Share {
        private long mine;
        private boolean over;

        /** Raises the usage to this many bytes in total. Returns false if the budget is exceeded. */
        synchronized boolean take(long bytes) {
            if (over || bytes <= Math.max(mine, SMALL)) {
                return true;
            }
            long more = bytes - mine;
            mine = bytes;
            return taken.addAndGet(more) <= max;
        }

        /** Releases the usage permanently. */
        synchronized void end() {
            over = true;
            taken.addAndGet(-mine);
            mine = 0;
        }
    }
}
