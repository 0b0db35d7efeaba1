package dev.quoin.server.host;

import dev.quoin.api.host.Agent;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * An agent with a dedicated platform thread. While the thread is awake, submitting a task costs one compare-and-set and
 * a few reads. A batch may also run on another agent's thread; see {@link InlineExecution}.
 */
final class ThreadAgent implements Agent {
    final Inbox inbox;
    final Timers timers = new Timers();
    final AgentThread thread;

    /** Held during a batch, so that batches never overlap. Contended only around a visit. */
    final ReentrantLock running = new ReentrantLock();

    /** The thread to wake for new work: the agent's own, or its substitute during a visit. */
    volatile AgentThread serving;

    volatile boolean closing;

    private final ThreadHost host;
    private final String name;
    private final Runnable afterBatch;
    private volatile boolean failed;

    ThreadAgent(ThreadHost host, String name, int capacity, Runnable afterBatch) {
        if (capacity < 1) {
            throw new IllegalArgumentException("inbox of " + name + " must hold at least one task: " + capacity);
        }
        this.host = host;
        this.name = name;
        this.inbox = new Inbox(capacity);
        this.afterBatch = afterBatch;
        this.thread = new AgentThread(this, name, host.clock(), Tuning.of(host.knobs()));
        this.serving = thread;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        if (closing || !inbox.offer(task)) {
            return false;
        }
        wake();
        return true;
    }

    @Override
    public boolean offerLazily(Runnable task, BooleanSupplier urgent) {
        if (closing || !inbox.offer(task)) {
            return false;
        }
        // If the inbox filled up while the thread sleeps, other offers would be rejected.
        if (urgent.getAsBoolean() || inbox.isHalfFull()) {
            wake();
        }
        return true;
    }

    @Override
    public boolean offerNext(Runnable task) {
        if (closing || !inbox.offer(task)) {
            return false;
        }
        if (!(Thread.currentThread() instanceof AgentThread caller && caller.visits.plan(this))) {
            wake();
        }
        return true;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        Timer timer = timers.add(host.clock().nanoTime() + Math.max(0, delayNanos), task);
        wake();
        return timer;
    }

    @Override
    public boolean isCurrent() {
        return running.isHeldByCurrentThread();
    }

    @Override
    public void close() {
        closing = true;
        thread.wake();
        if (!isCurrent() && Thread.currentThread() != thread) {
            thread.awaitEnd();
        }
    }

    /** The agent's own thread needs no wakeup: it checks for work before parking, even after a visit. */
    void wake() {
        if (Thread.currentThread() != thread) {
            serving.wake();
        }
    }

    /** Runs due timers and queued tasks, and returns true if there were any. The caller holds {@link #running}. */
    boolean batch() {
        if (failed) {
            return false;
        }
        try {
            boolean worked = timers.runDue(host.clock());
            worked |= inbox.drain();
            if (worked) {
                afterBatch.run();
            }
            return worked;
        } catch (Throwable failure) {
            fail(failure);
            return false;
        }
    }

    /** Runs the remaining tasks and never releases {@link #running}. */
    void end() {
        running.lock();
        try {
            if (!failed) {
                inbox.seal(afterBatch);
            }
        } catch (Throwable failure) {
            fail(failure);
        }
    }

    private void fail(Throwable failure) {
        failed = true;
        closing = true;
        thread.wake();
        host.fatal("a task of thread " + name + " failed: " + failure, failure);
    }
}
