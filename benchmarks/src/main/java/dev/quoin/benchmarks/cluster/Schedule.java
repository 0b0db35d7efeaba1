package dev.quoin.benchmarks.cluster;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.LongConsumer;

/**
 * The planned actions of an open-loop load. Times are nanoseconds of load, without pauses. They are rounded up to whole
 * ticks, so that the load generator wakes up once per tick, and waiting for the tick does not count as latency. An
 * action receives its planned time, even if it runs late. Confined to the event loop.
 */
final class Schedule {
    static final long TICK_NANOS = 1_000_000;

    private record Task(long due, LongConsumer action) {}

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::due));
    private long origin;
    private long nextTick;

    /** Starts the clock, or sets it back after a pause. The next tick is due after a delay. */
    void start(long delayNanos) {
        origin = System.nanoTime() + delayNanos - nextTick;
    }

    long now() {
        return System.nanoTime() - origin;
    }

    void at(long time, LongConsumer action) {
        tasks.add(new Task(Math.ceilDiv(time, TICK_NANOS) * TICK_NANOS, action));
    }

    void every(long first, double intervalNanos, LongConsumer action) {
        repeat(first, intervalNanos, 0, action);
    }

    private void repeat(long first, double intervalNanos, long count, LongConsumer action) {
        at(first + (long) ((double) count * intervalNanos), planned -> {
            repeat(first, intervalNanos, count + 1, action);
            action.accept(planned);
        });
    }

    /** Runs the actions that are due, and reports for each how late it is. */
    void runDue(LongConsumer lateNanos) {
        long now = now();
        nextTick = Math.ceilDiv(now, TICK_NANOS) * TICK_NANOS;
        while (!tasks.isEmpty() && tasks.element().due() <= now) {
            Task task = tasks.remove();
            lateNanos.accept(now - task.due());
            task.action().accept(task.due());
        }
    }
}
