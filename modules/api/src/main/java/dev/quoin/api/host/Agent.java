package dev.quoin.api.host;

import java.util.function.BooleanSupplier;

/**
 * One thread with a name, an owner and a bounded inbox. It runs tasks one at a time, in the order in which they were
 * accepted; timers run between tasks.
 *
 * <p>Thread: any thread may call any method.
 *
 * <p>Blocks: only {@link #close} does.
 *
 * <p>Errors: a task that throws terminates the process through {@link Host#fatal}, because it may have left
 * inconsistent state.
 */
public interface Agent extends AutoCloseable {
    /** Returns the role name that the agent was started with. */
    String name();

    /**
     * Submits a task.
     *
     * @return false if the inbox is full or the agent is closed; the task then never runs, and the caller must handle
     *     that
     */
    boolean offer(Runnable task);

    /**
     * Submits a task, but wakes the agent only if the task is urgent. Otherwise the task runs, in order, when something
     * else wakes the agent. Intended for agents with timers, which also wake them.
     *
     * @param urgent evaluated on the caller's thread after the task is enqueued, so that the agent cannot start waiting
     *     unnoticed; must not block
     * @return as for {@link #offer}
     */
    default boolean offerLazily(Runnable task, BooleanSupplier urgent) {
        return offer(task);
    }

    /**
     * Submits a task from another agent, which may have nothing more to do after its batch. The host may then run this
     * agent's next batch on the caller's thread, instead of waking a thread. The caller's agent keeps running on
     * another thread; its timers may be a few milliseconds late.
     *
     * <p>The calling agent must never block, because the task may wait for the end of its batch. Neither agent may
     * depend on which thread runs it.
     *
     * @return as for {@link #offer}
     */
    default boolean offerNext(Runnable task) {
        return offer(task);
    }

    /**
     * Runs a task once on this agent, after a delay.
     *
     * @param delayNanos nanoseconds from now; zero or less means as soon as possible
     */
    Timer schedule(long delayNanos, Runnable task);

    /** Returns true when the caller runs on this agent. */
    boolean isCurrent();

    /**
     * Runs the accepted tasks, cancels the timers and terminates.
     *
     * <p>Blocks: until the agent has terminated, unless the agent itself calls this.
     */
    @Override
    void close();

    /** A scheduled task. */
    interface Timer {
        /** Cancels the task unless it has started. Further calls have no effect. */
        void cancel();
    }
}
