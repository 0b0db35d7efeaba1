package dev.quoin.tests.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls until a condition holds. */
final class Eventually {
    /** The default timeout, generous enough for a slow machine. Long runs raise it, because their snapshots grow. */
    static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("quoin.cluster.patience", 60));

    private static final long PAUSE_NANOS = 20_000_000;

    private Eventually() {}

    static void until(String what, BooleanSupplier condition) {
        until(what, PATIENCE, condition);
    }

    static void until(String what, Duration patience, BooleanSupplier condition) {
        get(what, patience, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Polls until the result is present.
     *
     * @throws AssertionError on timeout, with the description of the condition
     */
    static <T> T get(String what, Duration patience, Supplier<Optional<T>> question) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<T> answer = question.get();
            if (answer.isPresent()) {
                return answer.get();
            }
            if (System.nanoTime() > deadline) {
                throw new AssertionError("timed out after " + patience + " waiting for: " + what);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
