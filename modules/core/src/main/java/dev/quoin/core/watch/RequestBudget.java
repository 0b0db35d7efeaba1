package dev.quoin.core.watch;

import dev.quoin.api.support.HeapAccounts;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the bytes of the large requests that all watch streams have queued for the hub. Thread-safe.
 *
 * <p>The requests of a reserved stream wait for as long as its client does not read. Such streams may use only half of
 * the budget, so that the other half remains for streams whose requests are about to be served.
 */
final class RequestBudget {
    /** Requests up to this size are not counted. The credit of a stream bounds their number. */
    private static final int SMALL_BYTES = 512;

    private final long max;
    private final HeapAccounts.Account account;

    private final AtomicLong used = new AtomicLong();

    RequestBudget(HeapAccounts parent, long max) {
        account = parent.open("watch-requests", used::get);
        this.max = max;
    }

    /** Reserves memory for a request. Returns false if the request does not fit. */
    boolean take(int bytes, boolean isStreamReserved) {
        if (bytes > SMALL_BYTES
                && (used.addAndGet(bytes) > (isStreamReserved ? max / 2 : max) || !account.allows(used.get()))) {
            release(bytes);
            return false;
        }
        return true;
    }

    void release(int bytes) {
        if (bytes > SMALL_BYTES) {
            used.addAndGet(-bytes);
        }
    }
}
