package dev.quoin.core.cost;

/**
 * The end of a previous process that did not stop cleanly. The times are those of the member's clock.
 *
 * @param aliveMillis the last time at which the process is known to have run. An idle member writes nothing, so it may
 *     have ended much later.
 * @param restartMillis the start of the current process
 */
public record Crash(Cause cause, long aliveMillis, long restartMillis) {
    /** The reason why a process ended. */
    public enum Cause {
        /** The process left no trace, as after SIGKILL or a power failure. */
        UNKNOWN,
        /** The process exited after a fatal error, at {@code aliveMillis}. */
        FATAL_ERROR,
        /** The JVM ran out of memory. */
        OUT_OF_MEMORY
    }
}
