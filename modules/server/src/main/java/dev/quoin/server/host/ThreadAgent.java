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

    /**
     * Held during a batch, so that batches never overlap. It is contended only when a batch runs on another agent's
     * thread; see {@link InlineExecution}.
     */
    final ReentrantLock running = new ReentrantLock();

    /**
     * The thread to wake when this agent gets work. This is normally the agent's own thread. While the agent's own
     * thread runs another agent's batch, this field holds the other agent's thread.
     */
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
        // Also wake the thread if the inbox is half full. If the inbox filled up while the thread slept, later offers
        // would be rejected.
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

    /**
     * Wakes the thread that serves this agent. Does nothing if called on the agent's own thread, because that thread
     * always checks for work before it parks, even after running another agent's batch.
     */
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

    /**
     * Runs the remaining tasks at shutdown. It acquires {@link #running} and never releases it, so that no other thread
     * can run a batch afterward.
     */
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
