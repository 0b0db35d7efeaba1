package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.HeapAccounts;
import java.util.concurrent.atomic.AtomicLong;

/** The heap that open calls use, with their headers and the requests that await a half-close. Thread-safe. */
final class CallMemory {
    private final AtomicLong used = new AtomicLong();
    private final HeapAccounts.Account account = HeapAccounts.ofProcess().open("calls", used::get);

    /** One call's part of the memory. */
    final class Charge {
        private final AtomicLong own = new AtomicLong();

        /** Returns false if the budget is exceeded. The bytes count until the release in any case. */
        boolean add(long bytes) {
            own.addAndGet(bytes);
            return account.allows(used.addAndGet(bytes));
        }

        /** Releases all bytes. Idempotent. */
        void release() {
            used.addAndGet(-own.getAndSet(0));
        }
    }
}
