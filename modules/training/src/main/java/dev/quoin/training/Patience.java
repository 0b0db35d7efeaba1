package dev.quoin.training;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Bounded waits. The bound guards against a hang: a very busy or an emulated machine must stay within it. */
final class Patience {
    static final Duration LIMIT = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(25);

    private Patience() {}

    interface Condition {
        boolean holds() throws IOException;
    }

    /** Returns false where the time ran out first. */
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
