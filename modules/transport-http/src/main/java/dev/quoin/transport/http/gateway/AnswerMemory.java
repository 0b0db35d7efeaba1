package dev.quoin.transport.http.gateway;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for large responses during conversion to JSON, which takes several times their size on the heap.
 * Thread-safe.
 */
public final class AnswerMemory {
    /** Smaller responses are not counted. */
    private static final long SMALL = 64 << 10;

    private final long most;
    private final AtomicLong taken = new AtomicLong();

    /**
     * Creates a budget.
     *
     * @param most the limit in bytes of encoded messages
     */
    public AnswerMemory(long most) {
        this.most = most;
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
            return taken.addAndGet(more) <= most;
        }

        /** Releases the usage permanently. */
        synchronized void end() {
            over = true;
            taken.addAndGet(-mine);
            mine = 0;
        }
    }
}
