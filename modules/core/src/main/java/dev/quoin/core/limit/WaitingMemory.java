package dev.quoin.core.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.quoin.core.quota.ClientLimit;
import dev.quoin.core.response.HeapBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Divides the budget for delayed calls among the rules. A rule may reserve only as many bytes as then remain free, so
 * one client cannot use up the budget of the others. A rule's small and large calls count separately, so that its large
 * requests leave space for its errors and its watch requests. Thread-safe.
 */
final class WaitingMemory {
    private static final int SMALL_BYTES = 4096;

    private final HeapBudget budget;

    @GuardedBy("this")
    private final Map<Share, Long> shares = new HashMap<>();

    @GuardedBy("this")
    private long freeBytes;

    private record Share(ClientLimit rule, boolean isSmall) {}

    WaitingMemory(HeapBudget budget) {
        this.budget = budget;
        this.freeBytes = budget.max();
    }

    /** Returns the task that releases the bytes and must run once, or null if they do not fit. */
    synchronized @Nullable Runnable tryReserve(List<ClientLimit> rules, long bytes) {
        List<Share> charged = rules.stream()
                .map(rule -> new Share(rule, bytes <= SMALL_BYTES))
                .toList();
        for (Share share : charged) {
            if (shares.getOrDefault(share, 0L) + bytes > freeBytes - bytes) {
                return null;
            }
        }
        HeapBudget.Reservation memory = budget.newReservation();
        if (!memory.tryReserve(bytes)) {
            return null;
        }
        add(charged, bytes);
        return () -> {
            memory.close();
            add(charged, -bytes);
        };
    }

    private synchronized void add(List<Share> charged, long bytes) {
        freeBytes -= bytes;
        for (Share share : charged) {
            shares.merge(share, bytes, (held, more) -> held + more == 0 ? null : held + more);
        }
    }
}
