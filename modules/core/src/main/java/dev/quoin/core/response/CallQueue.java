package dev.quoin.core.response;

import dev.quoin.api.host.Clock;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResourceQueue.Permit;
import dev.quoin.api.transport.Call;
import dev.quoin.protocol.error.EtcdError;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Lets calls wait in a {@link ResourceQueue} for slow work, of which only a few tasks run at a time. Thread-safe. */
public final class CallQueue {
    private final ResourceQueue permits;
    private final Predicate<Runnable> threads;
    private final Clock clock;
    private volatile long lastTaskNanos;

    /** The settings that all queues of a member share. The waiting calls of each may take {@code maxBytes}. */
    public record Limits(HeapAccounts heap, long maxBytes, Clock clock) {
        /** Creates a queue with a fixed capacity. */
        public ResourceQueue permits(int capacity) {
            return new ResourceQueue(heap, "read-requests", maxBytes, () -> capacity);
        }
    }

    /** Creates a queue that keeps two tasks for each thread in the inboxes behind {@code threads}. */
    public CallQueue(Limits limits, int threadCount, Predicate<Runnable> threads) {
        this.permits = limits.permits(2 * threadCount);
        this.clock = limits.clock;
        this.threads = threads;
    }

    /** Runs a task on one of the threads, unless the call is canceled or refused. An exception fails the call. */
    public void submit(Call call, long heldBytes, Runnable task) {
        acquire(call, heldBytes, permit -> {
            task.run();
            permit.close();
        });
    }

    /** Like {@link #submit}, for a task that keeps its turn until it closes the permit or throws. */
    public void acquire(Call call, long heldBytes, Consumer<Permit> task) {
        long arrived = clock.nanoTime();
        ResourceQueue.Waiter waiter = new ResourceQueue.Waiter() {
            @Override
            public boolean isCancelled() {
                return call.isCancelled();
            }

            @Override
            public void granted(Permit permit) {
                if (!threads.test(() -> run(call, arrived, permit, task))) {
                    permit.close();
                    dropped();
                }
            }

            @Override
            public void dropped() {
                CallResponses.fail(call, EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
        };
        if (!permits.acquire(call.remoteAddress(), 1, heldBytes, waiter)) {
            waiter.dropped();
        }
    }

    private void run(Call call, long arrived, Permit permit, Consumer<Permit> task) {
        long begun = clock.nanoTime();
        // Under sustained overload, every call gets its turn just before its deadline. Unless those calls are skipped,
        // no response arrives in time.
        boolean isTooLate = permits.hasWaiters()
                && call.deadlineNanos() != Long.MAX_VALUE
                && call.deadlineNanos() - begun < Math.min(2 * lastTaskNanos, begun - arrived);
        try {
            if (isTooLate || call.isCancelled()) {
                throw new RequestException(EtcdError.REQUEST_TOO_MANY_REQUESTS);
            }
            task.accept(permit);
            lastTaskNanos = clock.nanoTime() - begun;
        } catch (RuntimeException e) {
            permit.close();
            CallResponses.fail(call, e);
        }
    }
}
