package dev.quoin.core.answer;

import dev.quoin.protocol.error.EtcdError;
import java.util.concurrent.atomic.AtomicLong;

/** A shared heap limit for responses that are assembled on the heap, such as sorted ranges. Thread-safe. */
public final class HeapBudget {
    private final long most;
    private final AtomicLong taken = new AtomicLong();

    /** Creates a budget of {@code most} bytes. */
    public HeapBudget(long most) {
        this.most = most;
    }

    /** The memory reserved for one response. Used by one thread at a time. */
    public final class Share implements AutoCloseable {
        private long mine;

        /**
         * Reserves more bytes.
         *
         * @throws RequestException if the budget is exceeded
         */
        public void take(long bytes) {
            mine += bytes;
            if (taken.addAndGet(bytes) > most) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        }

        /** Releases all reserved bytes. */
        @Override
        public void close() {
            // Most responses reserve nothing, so avoid contention on the shared counter.
            if (mine != 0) {
                taken.addAndGet(-mine);
                mine = 0;
            }
        }
    }

    /** Returns an empty reservation for one response. */
    public Share share() {
        return new Share();
    }
}
