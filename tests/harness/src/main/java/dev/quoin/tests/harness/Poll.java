package dev.quoin.tests.harness;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Repeats a probe of a server that may be starting, electing a leader or catching up. */
public final class Poll {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private Poll() {}

    /**
     * Calls the probe until it returns without an exception or a failed assertion, and returns its result.
     *
     * @throws AssertionError on timeout, with the last failure as its cause
     */
    public static <T> T untilSuccess(String goal, Duration timeout, Callable<T> probe) {
        long start = System.nanoTime();
        while (true) {
            try {
                return probe.call();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted while waiting for " + goal, e);
            } catch (Exception | AssertionError e) {
                if (System.nanoTime() - start > timeout.toNanos()) {
                    throw new AssertionError("waited " + timeout + " for " + goal, e);
                }
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
