package dev.quoin.training;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Polls with a timeout. The limit only guards against hangs, and must suffice for a busy or emulated machine. */
final class PollingWait {
    static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(25);

    private PollingWait() {}

    interface Condition {
        boolean holds() throws IOException;
    }

    /** Waits for a condition. Returns false on timeout. */
    static boolean await(Duration limit, Condition condition) throws IOException {
        long began = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - began > limit.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }
}
