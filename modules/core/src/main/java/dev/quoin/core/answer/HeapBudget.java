package dev.quoin.core.answer;

import dev.quoin.protocol.error.EtcdError;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A bound on the heap for answers that are put together there, such as sorted ones. All of them share it. Safe for use
 * by any thread.
 */
public final class HeapBudget {
    private final long most;
    private final AtomicLong taken = new AtomicLong();

    /** @param most in bytes */
    public HeapBudget(long most) {
        this.most = most;
    }

    /** The part of one answer. For one thread at a time. */
    public final class Share implements AutoCloseable {
        private long mine;

        /** @throws RequestException when there is no room for so many more bytes */
        public void take(long bytes) {
            mine += bytes;
            if (taken.addAndGet(bytes) > most) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        }

        /** Gives all back. */
        @Override
        public void close() {
            // Most answers take nothing, and all threads share the sum.
            if (mine != 0) {
                taken.addAndGet(-mine);
                mine = 0;
            }
        }
    }

    /** Begins an answer. */
    public Share share() {
        return new Share();
    }
}
