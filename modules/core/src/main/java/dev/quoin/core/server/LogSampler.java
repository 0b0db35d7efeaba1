package dev.quoin.core.server;

import java.util.concurrent.TimeUnit;

/**
 * Chooses which lines of a kind are logged: in each second the first hundred, and then every hundredth, as in etcd. All
 * calls of an overloaded member are slow, and a line for each would add to the load. Safe for use by any thread.
 */
final class LogSampler {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int FIRST = 100;
    private static final int EVERY = 100;

    private long begun;
    private long count;

    synchronized boolean admits(long nanoTime) {
        if (count == 0 || nanoTime - begun >= SECOND) {
            begun = nanoTime;
            count = 0;
        }
        count++;
        return count <= FIRST || count % EVERY == 0;
    }
}
