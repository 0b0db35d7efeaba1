package dev.quoin.api.host;

/**
 * The two clocks of a host.
 *
 * <p>Thread: any thread may call any method.
 */
public interface Clock {
    /** Returns monotonic time in nanoseconds. Only the difference between two readings is meaningful. */
    long nanoTime();

    /** Returns milliseconds since 1970 in UTC. This clock may jump. */
    long wallMillis();
}
