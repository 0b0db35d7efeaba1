package dev.quoin.distribution.host;

import dev.quoin.api.host.Clock;

/**
 * Lets other threads run first. Where processors are short, they hand over more meanwhile, which is then done together.
 * A yield that takes long has met a thread that computes and hands nothing over; the next ones are then left out, so
 * that such threads do not hold up the others. Used by one thread.
 *
 * <p>So batches grow with the load of the machine, and no setting says how long to wait for more.
 */
final class YieldStrategy {

    private static final int MOST_LEFT_OUT = 1023;

    private final Clock clock;
    private final long longNanos;
    /** How many yields follow a long one that are left out. It doubles with each long one. */
    private int pause;

    private int toLeaveOut;

    YieldStrategy(Clock clock, Tuning tuning) {
        this.longNanos = 1000L * tuning.yieldMicros();
        this.clock = clock;
    }

    /** Yields, unless that took long lately. */
    void yield() {
        if (longNanos == 0) {
            return;
        }
        if (toLeaveOut > 0) {
            toLeaveOut--;
            return;
        }
        long begun = clock.nanoTime();
        Thread.yield();
        boolean tookLong = clock.nanoTime() - begun > longNanos;
        pause = tookLong ? Math.min(MOST_LEFT_OUT, 2 * pause + 1) : pause / 2;
        toLeaveOut = tookLong ? pause : 0;
    }
}
