package dev.quoin.api.host;

import java.util.function.BooleanSupplier;

/**
 * A thread, or a share of an event loop, with a name, an owner and a bounded inbox. It runs tasks one at a time, in the
 * order in which they were accepted; timers run between tasks.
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
     * Submits a task, but wakes the agent only if the task is urgent. A task that is not urgent keeps its place in the
     * queue, and runs when something else wakes the agent. Use this method for agents that a timer will wake anyway.
     * This is a hint: a host may wake the agent for every task.
     *
     * @param urgent returns true if the task is urgent, and must not block. It is evaluated on the caller's thread
     *     after the task is enqueued. If it were evaluated first, the agent could go to sleep before the task is
     *     enqueued, and miss the task.
     * @return as for {@link #offer}
     */
    default boolean offerLazily(Runnable task, BooleanSupplier urgent) {
        return offer(task);
    }

    /**
     * Submits a task to this agent, and allows the host to run the task on the caller's thread. The caller is another
     * agent, which may be about to go idle. After the calling agent finishes its current batch, the host may run this
     * agent's next batch on the same thread instead of waking a second thread. The calling agent then continues on
     * another thread, and the calling agent's timers may fire a few milliseconds late.
     *
     * <p>The calling agent must never block, because the task might not start until the calling agent's batch ends.
     * Neither agent may depend on which thread runs it. Quoin's own hosts treat this method as {@link #offer}.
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
     * Runs the tasks that were already accepted, cancels the timers, and terminates the agent.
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
