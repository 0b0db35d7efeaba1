package dev.quoin.transport.grpc.peer;

import dev.quoin.api.host.Agent;
import dev.quoin.api.host.Host;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * An agent that runs on an event loop, between the loop's socket reads. The agent must be closed before the loop stops.
 *
 * <p>A task is counted in {@link #state} before it is enqueued, and until its batch has ended. The thread that raises
 * the count from zero submits a batch, and a batch that leaves a count above zero submits the next one. Exactly one
 * batch is therefore pending or running while there are tasks. The count and the closed flag change atomically, so a
 * task that is offered during {@link #close} is either run or rejected, and never lost.
 */
final class LoopAgent implements Agent {
    private static final int CLOSED = 1 << 30;

    private final EventLoop loop;
    private final Host host;
    private final String name;
    private final int capacity;
    private final Runnable afterBatch;
    private final MpscArrayQueue<Runnable> tasks;
    private final Runnable batch = this::batch;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** The number of accepted tasks whose batch has not ended, plus {@link #CLOSED}. */
    private final AtomicInteger state = new AtomicInteger();

    /** True while a task or a timer runs. Event loop only. */
    private boolean running;

    LoopAgent(EventLoop loop, Host host, String name, int capacity, Runnable afterBatch) {
        if (capacity < 1) {
            throw new IllegalArgumentException("inbox of " + name + " must hold at least one task: " + capacity);
        }
        this.loop = loop;
        this.host = host;
        this.name = name;
        this.capacity = capacity;
        this.afterBatch = afterBatch;
        this.tasks = new MpscArrayQueue<>(Math.max(2, capacity));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        int before;
        do {
            before = state.get();
            if (before >= capacity) {
                return false;
            }
        } while (!state.compareAndSet(before, before + 1));
        tasks.add(task);
        if (before == 0) {
            loop.execute(batch);
        }
        return true;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        Runnable due = () -> {
            if (state.get() < CLOSED) {
                run(task);
            }
        };
        try {
            Future<?> timer = loop.schedule(due, Math.max(0, delayNanos), TimeUnit.NANOSECONDS);
            return () -> timer.cancel(false);
        } catch (RejectedExecutionException e) {
            // The loop has stopped, so this agent is closed, and a closed agent runs no timers.
            return () -> {};
        }
    }

    @Override
    public boolean isCurrent() {
        return loop.inEventLoop() && running;
    }

    @Override
    public void close() {
        // An idle agent needs one more batch, which ends it after any timer that is running now.
        if (state.getAndUpdate(count -> count | CLOSED) == 0) {
            loop.execute(batch);
        }
        if (!loop.inEventLoop()) {
            ended.join();
        }
    }

    private void batch() {
        if (!ended.isDone()) {
            run(null);
        }
    }

    /** Runs a timer, or the queued tasks if {@code timer} is null, and then the end-of-batch callback. */
    private void run(@Nullable Runnable timer) {
        running = true;
        try {
            if (timer == null) {
                runTasks();
            } else {
                timer.run();
                afterBatch.run();
            }
        } catch (Throwable failure) {
            state.updateAndGet(count -> count | CLOSED);
            ended.complete(true);
            host.fatal("a task of agent " + name + " failed: " + failure, failure);
        } finally {
            running = false;
        }
    }

    /** Runs at most {@link #capacity} tasks, because the count falls only after the last one. */
    private void runTasks() {
        int done = 0;
        for (Runnable task; (task = tasks.poll()) != null; done++) {
            task.run();
        }
        if (done > 0) {
            afterBatch.run();
        }
        int left = state.addAndGet(-done);
        if (left == CLOSED) {
            ended.complete(true);
        } else if (left != 0) {
            // Netty runs all directly submitted tasks before it reads sockets and runs timers again. Scheduling the
            // next batch instead keeps a stream of tasks from delaying heartbeats.
            var _ = loop.schedule(batch, 0, TimeUnit.NANOSECONDS);
        }
    }
}
