package dev.quoin.core.response;

import dev.quoin.api.support.HeapAccounts;
import dev.quoin.protocol.error.EtcdError;

/** A shared heap limit for responses that are assembled on the heap, such as sorted ranges. Thread-safe. */
public final class HeapBudget {
    private final HeapAccounts.Counter counter;

    /** Creates a budget of {@code max} bytes. */
    public HeapBudget(HeapAccounts parent, String name, long max) {
        counter = parent.counter(name, max);
    }

    /** Creates a budget without a parent, for work outside a member. */
    public HeapBudget(long max) {
        this(HeapAccounts.unlimited(), "", max);
    }

    /** The memory reserved for one response. Used by one thread at a time. */
    public final class Reservation implements AutoCloseable {
        private long reserved;

        /**
         * Reserves more bytes.
         *
         * @throws RequestException if the budget is exceeded
         */
        public void reserve(long bytes) {
            reserved += bytes;
            if (!counter.add(bytes)) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        }

        /** Reserves more bytes, unless they do not fit or this reservation would exceed 75% of the budget. */
        public boolean tryReserve(long bytes) {
            reserved += bytes;
            boolean fits = counter.add(bytes) && reserved <= counter.max() - counter.max() / 4;
            if (!fits) {
                release(bytes);
            }
            return fits;
        }

        /** Releases some of the reserved bytes. */
        public void release(long bytes) {
            reserved -= bytes;
            counter.release(bytes);
        }

        /** Releases all reserved bytes. */
        @Override
        public void close() {
            // Most responses reserve nothing, so avoid contention on the shared counter.
            if (reserved != 0) {
                counter.release(reserved);
                reserved = 0;
            }
        }
    }

    /** Returns the size of the budget in bytes. */
    public long max() {
        return counter.max();
    }

    /** Returns the bytes that are not reserved. */
    public long free() {
        return counter.max() - counter.used();
    }

    /** Returns an empty reservation for one response. */
    public Reservation newReservation() {
        return new Reservation();
    }
}
