package dev.quoin.net.loop;

import dev.quoin.api.host.KnobSettings;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue through which other threads submit tasks to one event loop. A batch of consecutive tasks wakes the loop
 * only once. Each connection that the tasks write to is flushed once, after the whole batch.
 *
 * <p>The queue needs no size limit, because the number of tasks is already limited elsewhere: each response belongs to
 * an active call, each connection has a limited number of calls, and {@code isReady} applies backpressure to streams.
 * The queue could enforce a limit only by blocking the caller, which may be another event loop.
 */
public final class LoopQueue implements Executor {
    /** The maximum number of tasks to run before the loop polls its sockets again. */
    private static final int BATCH = 1024;

    private static final int MAX_REST_MILLIS = 10;

    /** Covers the handshakes of all peers that reconnect after a broken link. */
    private static final int NEWCOMER_BURST_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(LoopQueue.class);

    private final EventLoop eventLoop;
    private final MpscUnboundedAtomicArrayQueue<Runnable> tasks = new MpscUnboundedAtomicArrayQueue<>(1024);
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Runnable drain = this::drain;
    private final DeadlineWheel deadlines;
    private final Turns newcomers;
    private final Turns bulk;
    private final Turns misuse;
    private final Turns refusals;

    // Event loop only.
    private final ArrayList<Flushable> touched = new ArrayList<>();
    private boolean draining;
    private boolean flushScheduled;

    /**
     * Creates the queue of an event loop. {@code loopsPerProcessor} is the number of event loops that share one
     * processor.
     */
    LoopQueue(EventLoop eventLoop, int loopsPerProcessor) {
        this.eventLoop = eventLoop;
        deadlines = new DeadlineWheel(eventLoop);
        Tuning tuning = Tuning.of(KnobSettings.ofProcess());
        newcomers = share(tuning.newcomerShare(), loopsPerProcessor, 0).withBurst(NEWCOMER_BURST_MILLIS);
        bulk = share(tuning.bulkShare(), loopsPerProcessor, 0);
        misuse = share(tuning.misuseShare(), loopsPerProcessor, 1);
        refusals = new Turns(eventLoop, 0, tuning.refusalRestMillis(), tuning.refusalRestMillis());
    }

    private Turns share(int parts, int loopsPerProcessor, int minRestMillis) {
        return parts == 0
                ? new Turns(eventLoop, 0, 0, 0)
                : new Turns(eventLoop, parts * loopsPerProcessor - 1, minRestMillis, MAX_REST_MILLIS);
    }

    /** Returns the deadline wheel for the calls on this loop. Event loop only. */
    public DeadlineWheel deadlines() {
        return deadlines;
    }

    /**
     * Returns the throttle for connections that are still in their handshake. By default, it limits them to 12.5% of a
     * processor. Event loop only.
     */
    public Turns newcomers() {
        return newcomers;
    }

    /**
     * Returns the throttle for reading large requests. By default, it limits that work to 12.5% of a processor. Event
     * loop only.
     */
    public Turns bulk() {
        return bulk;
    }

    /**
     * Returns the throttle for connections that abuse their protocol. By default, it limits them to 5% of a processor.
     * Event loop only.
     */
    public Turns misuse() {
        return misuse;
    }

    /**
     * Returns the throttle for responses that close their connection. By default, it allows 40 such responses per
     * second. The limit is needed because an abusive client reconnects as soon as its connection is closed. Event loop
     * only.
     */
    public Turns refusals() {
        return refusals;
    }

    /** Returns the event loop. */
    public EventLoop eventLoop() {
        return eventLoop;
    }

    /** Returns true if the current thread is the event loop. */
    public boolean isCurrent() {
        return eventLoop.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        tasks.offer(task);
        wake();
    }

    private void wake() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            try {
                eventLoop.execute(drain);
            } catch (RejectedExecutionException e) {
                // The loop has stopped and its connections are closed, so the task can be dropped. The scheduled flag
                // stays set, so later tasks do not try to wake the loop.
                LOG.debug("a task was submitted after its event loop stopped");
            }
        }
    }

    private void drain() {
        draining = true;
        try {
            @Nullable Runnable task;
            for (int n = 0; n < BATCH && (task = tasks.poll()) != null; n++) {
                runOne(task);
            }
        } finally {
            draining = false;
        }
        flushTouched();
        scheduled.set(false);
        if (!tasks.isEmpty()) {
            wake();
        }
    }

    private static void runOne(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("a task on an event loop failed", e);
        }
    }

    /** Schedules a flush after the current batch of work. Event loop only. */
    public void touched(Flushable written) {
        touched.add(written);
        if (!draining && !flushScheduled) {
            flushScheduled = true;
            eventLoop.execute(this::flushTouched);
        }
    }

    private void flushTouched() {
        flushScheduled = false;
        // Iterate by index, because a flush may append to the list.
        for (int i = 0; i < touched.size(); i++) {
            try {
                touched.get(i).flush();
            } catch (RuntimeException | Error e) {
                // If this escaped, the loop would never run another task of this queue.
                LOG.error("flushing a connection failed", e);
            }
        }
        touched.clear();
    }
}
