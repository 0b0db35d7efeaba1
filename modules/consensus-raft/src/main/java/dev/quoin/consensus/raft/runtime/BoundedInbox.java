package dev.quoin.consensus.raft.runtime;

import dev.quoin.api.host.Agent;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue that passes items from many threads to one agent. The whole queue occupies only one slot in the
 * agent's inbox, regardless of the number of items. The queue therefore never crowds out reports from the engine's own
 * threads.
 */
final class BoundedInbox<T> {
    private final MpscArrayQueue<T> queue;
    private final int capacity;
    private final long maxWeight;
    private final ToLongFunction<T> weigher;
    private final AtomicLong weight = new AtomicLong();
    private final Agent agent;
    private final Consumer<T> onAgent;
    private final Consumer<T> onStopped;
    private final AtomicBoolean announced = new AtomicBoolean();
    private final Runnable drain = this::drain;
    private volatile boolean stopped;

    /**
     * Creates a queue bounded by item count.
     *
     * @param onAgent receives each item, on the agent's thread
     * @param onStopped receives each item left after {@link #stop}, on any thread
     */
    BoundedInbox(int capacity, Agent agent, Consumer<T> onAgent, Consumer<T> onStopped) {
        this(capacity, Long.MAX_VALUE, item -> 0, agent, onAgent, onStopped);
    }

    /**
     * Creates a queue bounded by item count and total weight.
     *
     * @param maxWeight the limit on the total weight
     * @param weigher returns an item's weight, which must not change
     */
    BoundedInbox(
            int capacity,
            long maxWeight,
            ToLongFunction<T> weigher,
            Agent agent,
            Consumer<T> onAgent,
            Consumer<T> onStopped) {
        this.queue = new MpscArrayQueue<>(Math.max(2, capacity));
        this.capacity = capacity;
        this.maxWeight = maxWeight;
        this.weigher = weigher;
        this.agent = agent;
        this.onAgent = onAgent;
        this.onStopped = onStopped;
    }

    /** Adds an item, or returns false if the queue is full. Thread-safe. */
    boolean offer(T item) {
        if (!add(item)) {
            return false;
        }
        if (!announced.get() && announced.compareAndSet(false, true)) {
            agent.offer(drain);
        }
        if (stopped) {
            rejectQueued();
        }
        return true;
    }

    private boolean add(T item) {
        long own = weigher.applyAsLong(item);
        if (own == 0) {
            return queue.offerIfBelowThreshold(item, capacity);
        }
        // The limit is checked against the total weight without this item, so that an item of any size can be queued.
        if (weight.getAndAdd(own) < maxWeight && queue.offerIfBelowThreshold(item, capacity)) {
            return true;
        }
        weight.addAndGet(-own);
        return false;
    }

    private @Nullable T poll() {
        T item = queue.poll();
        long own = item == null ? 0 : weigher.applyAsLong(item);
        if (own != 0) {
            weight.addAndGet(-own);
        }
        return item;
    }

    /** Rejects all queued and future items. Called after the agent has stopped. */
    void stop() {
        stopped = true;
        rejectQueued();
    }

    private void drain() {
        // Clear the flag before polling, so that a concurrent producer schedules another drain.
        announced.set(false);
        for (int i = 0; i < capacity; i++) {
            T item = poll();
            if (item == null) {
                return;
            }
            onAgent.accept(item);
        }
        if (!queue.isEmpty() && announced.compareAndSet(false, true)) {
            agent.offer(drain);
        }
    }

    private synchronized void rejectQueued() {
        for (T item = poll(); item != null; item = poll()) {
            onStopped.accept(item);
        }
    }
}
