package dev.quoin.api.host;

import java.util.random.RandomGenerator;

/**
 * The environment of a deterministic component. The core and the consensus engine take time, threads, timers,
 * randomness and files only from this interface. A simulator can therefore run a whole cluster in one thread and in
 * virtual time.
 *
 * <p>Thread: any thread may call any method.
 */
public interface Host {
    /** Returns the clocks of this host. */
    Clock clock();

    /**
     * Returns a source of randomness for one purpose. In a simulation the same seed and purpose give the same numbers.
     */
    RandomGenerator random(String purpose);

    /**
     * Returns a thread-safe, cryptographically secure generator for tokens and salts. In a simulation, the generator is
     * reproducible and therefore not secure, so its output must not be used outside the simulation.
     */
    RandomGenerator secrets();

    /** Returns this host's file system. */
    Disk disk();

    /**
     * Starts a thread with a bounded inbox.
     *
     * @param name the role, shown in thread dumps, such as {@code raft} or {@code apply}
     * @param inboxCapacity the number of tasks that may wait; further ones are refused
     * @param afterBatch runs on the agent each time it has run all queued tasks, before it sleeps. Use it for work that
     *     is cheaper in batches.
     */
    Agent startAgent(String name, int inboxCapacity, Runnable afterBatch);

    /** Returns the factory for metrics. */
    Meters meters();

    /** Returns the tuning knobs for optimizations. A simulation may choose different values for each process. */
    default Knobs knobs() {
        return KnobSettings.ofProcess();
    }

    /**
     * Terminates the process because a component cannot continue without risking data, for example after a failed
     * fsync. Does not return.
     */
    void fatal(String reason, Throwable cause);

    /**
     * Terminates the process as {@link #fatal} does, but first syncs the member's store. That makes the entries durable
     * that were applied before this call. Returns if the sync fails. The default always returns.
     *
     * <p>Blocks: until the store has been synced.
     */
    default void fatalAfterSync(String reason, Throwable cause) {}
}
