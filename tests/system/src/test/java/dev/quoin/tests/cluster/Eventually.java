package dev.quoin.tests.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls until a condition holds. */
final class Eventually {
    /**
     * The default timeout, generous enough for a slow machine. Long test runs set a higher value, because their
     * snapshots are larger.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(Integer.getInteger("quoin.cluster.patience", 60));

    private static final long PAUSE_NANOS = 20_000_000;

    private Eventually() {}

    static void until(String what, BooleanSupplier condition) {
        until(what, TIMEOUT, condition);
    }

    static void until(String what, Duration timeout, BooleanSupplier condition) {
        get(what, timeout, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Polls until the result is present.
     *
     * @throws AssertionError on timeout, with the description of the condition
     */
    static <T> T get(String what, Duration timeout, Supplier<Optional<T>> probe) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            Optional<T> result = probe.get();
            if (result.isPresent()) {
                return result.get();
            }
            if (System.nanoTime() > deadline) {
                throw new AssertionError("timed out after " + timeout + " waiting for: " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
