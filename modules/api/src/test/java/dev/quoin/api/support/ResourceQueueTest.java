package dev.quoin.api.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.support.ResourceQueue.Permit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ResourceQueueTest {
    private static final long MAX_BYTES = 64 << 20;

    private final ResourceQueue queue = new ResourceQueue(HeapAccounts.unlimited(), "test", MAX_BYTES, () -> 10);
    private final List<String> events = new ArrayList<>();
    private final Set<String> cancelled = new HashSet<>();

    /** Adds a request that ends as soon as it has its permit. The first letter of its name is its client. */
    private boolean request(String name, long weight, long bytes) {
        return queue.acquire(name.charAt(0), weight, bytes, new ResourceQueue.Waiter() {
            @Override
            public boolean isCancelled() {
                return cancelled.contains(name);
            }

            @Override
            public void granted(Permit permit) {
                events.add(name);
                permit.close();
            }

            @Override
            public void dropped() {
                events.add("dropped " + name);
            }
        });
    }

    @Test
    void clientsTakeTurns() {
        Permit all = queue.tryAcquire(10);
        List.of("a1", "a2", "a3", "b1", "b2", "c1").forEach(name -> request(name, 1, 0));
        assertThat(events).isEmpty();
        all.close();
        assertThat(events).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void requestAboveTheCapacityRunsAloneAndIsNotOvertaken() {
        Permit some = queue.tryAcquire(5);
        request("a", 50, 0);
        request("b", 1, 0);
        some.reduceTo(1);
        assertThat(events).isEmpty();
        some.close();
        some.close();
        assertThat(events).containsExactly("a", "b");
        assertThat(queue.used()).isZero();
    }

    @Test
    void refusesOnlyWhileLiveRequestsFillTheQueue() {
        Permit all = queue.tryAcquire(10);
        request("a", 1, 0);
        assertThat(request("b", 1, MAX_BYTES / 2)).isTrue();
        assertThat(request("c", 1, MAX_BYTES / 2)).isFalse();
        cancelled.add("b");
        assertThat(request("d", 1, MAX_BYTES / 2)).isTrue();
        all.close();
        assertThat(events).containsExactly("dropped b", "a", "d");
        assertThat(queue.hasWaiters()).isFalse();
    }

    @Test
    void drainsALongQueueWithoutRecursion() {
        Permit all = queue.tryAcquire(10);
        for (int i = 0; i < 50_000; i++) {
            request("a", 10, 0);
        }
        all.close();
        assertThat(events).hasSize(50_000);
    }
}
