package dev.quoin.net.loop;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/**
 * Runs the expensive tasks of an event loop one at a time. After each task, it delays the next one by a multiple of the
 * time that the task took. The loop's other connections therefore wait for at most one task, however many are queued.
 * Event loop only.
 *
 * <p>Throttling is needed because closing a connection that exceeds a limit does not stop abuse: the client reconnects,
 * and each new connection has a cost.
 *
 * <p>The newest task runs first, because under overload the oldest have already waited too long to be useful.
 */
public final class Turns {
    private final EventLoop loop;
    private final int rest;
    private final long minRestNanos;
    private final long maxRestNanos;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private long burstNanos;
    private long free = System.nanoTime();
    private boolean scheduled;
    private boolean running;

    /**
     * Creates a throttle for an event loop.
     *
     * @param rest the pause after a task, as a multiple of the task's duration
     * @param minRestMillis the minimum pause, because scheduling a task has a cost too
     * @param maxRestMillis the maximum pause, because every task is slow while the JVM warms up
     */
    Turns(EventLoop loop, int rest, int minRestMillis, int maxRestMillis) {
        this.loop = loop;
        this.rest = rest;
        minRestNanos = TimeUnit.MILLISECONDS.toNanos(minRestMillis);
        maxRestNanos = TimeUnit.MILLISECONDS.toNanos(maxRestMillis);
    }

    /** Lets the throttle save up to this much idle time, and spend it in place of pauses. Returns this throttle. */
    Turns withBurst(int millis) {
        burstNanos = TimeUnit.MILLISECONDS.toNanos(millis);
        free -= burstNanos;
        return this;
    }

    /**
     * Runs a task immediately if the throttle is idle and its pause has ended. Otherwise, queues the task ahead of the
     * waiting tasks.
     */
    public void take(Runnable task) {
        if (!running && waiting.isEmpty() && System.nanoTime() - free >= 0) {
            run(task);
        } else {
            waiting.addFirst(task);
            scheduleNext();
        }
    }

    /** Queues the continuation of a task after all waiting tasks. */
    public void goOn(Runnable task) {
        waiting.addLast(task);
        scheduleNext();
    }

    /** Removes a task that has not run yet. */
    public void forget(Runnable task) {
        // Search from the end: the oldest tasks are the ones that time out.
        waiting.removeLastOccurrence(task);
    }

    private void run(Runnable task) {
        long begin = System.nanoTime();
        running = true;
        try {
            task.run();
        } finally {
            long end = System.nanoTime();
            long saved = Math.clamp(begin - free, 0, burstNanos);
            free = end - saved + Math.clamp(rest * (end - begin), minRestNanos, maxRestNanos);
            running = false;
            scheduleNext();
        }
    }

    private void scheduleNext() {
        if (!running && !scheduled && !waiting.isEmpty()) {
            scheduled = true;
            loop.schedule(this::next, Math.max(free - System.nanoTime(), 0), TimeUnit.NANOSECONDS);
        }
    }

    private void next() {
        scheduled = false;
        Runnable task = waiting.pollFirst();
        if (task != null) {
            run(task);
        }
    }
}
