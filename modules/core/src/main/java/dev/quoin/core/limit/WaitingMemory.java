package dev.quoin.core.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.core.response.HeapBudget;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Divides the budget for delayed calls. An owner, such as a rate, may reserve only as many bytes as then remain free,
 * so it cannot use up the budget of the others. Thread-safe.
 */
final class WaitingMemory {
    private final HeapBudget budget;

    @GuardedBy("this")
    private final Map<Object, Long> shares = new HashMap<>();

    WaitingMemory(HeapBudget budget) {
        this.budget = budget;
    }

    /** Returns the task that releases the bytes and must run once, or null if they do not fit. */
    synchronized @Nullable Runnable tryReserve(Object owner, long bytes) {
        HeapBudget.Reservation memory = budget.newReservation();
        if (shares.getOrDefault(owner, 0L) + bytes > budget.free() - bytes || !memory.tryReserve(bytes)) {
            return null;
        }
        add(owner, bytes);
        return () -> {
            memory.close();
            add(owner, -bytes);
        };
    }

    private synchronized void add(Object owner, long bytes) {
        shares.merge(owner, bytes, (held, more) -> held + more == 0 ? null : held + more);
    }
}
