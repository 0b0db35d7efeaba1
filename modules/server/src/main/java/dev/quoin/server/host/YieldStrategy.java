package dev.quoin.server.host;

import dev.quoin.api.host.Clock;

/**
 * Decides when an agent's thread yields. If CPU is scarce, a yield lets other threads submit more tasks, so batches
 * grow. A slow yield means that the CPU went to a CPU-bound thread that submits nothing. Later yields are then skipped,
 * with exponential backoff. Used by one thread.
 *
 * <p>Batch size thus adapts to the machine's load without a configured delay.
 */
final class YieldStrategy {

    private static final int MAX_SKIPPED = 1023;

    private final Clock clock;
    private final long longNanos;
    /** The number of yields to skip after a slow one. It doubles with each slow yield. */
    private int pause;

    private int yieldsToSkip;

    /** Creates a strategy for which a yield above {@code slowMicros} is slow. With 0, it never yields. */
    YieldStrategy(Clock clock, int slowMicros) {
        this.longNanos = 1000L * slowMicros;
        this.clock = clock;
    }

    /** Yields, unless a recent yield was slow. */
    void maybeYield() {
        if (longNanos == 0) {
            return;
        }
        if (yieldsToSkip > 0) {
            yieldsToSkip--;
            return;
        }
        long begun = clock.nanoTime();
        Thread.yield();
        boolean tookLong = clock.nanoTime() - begun > longNanos;
        pause = tookLong ? Math.min(MAX_SKIPPED, 2 * pause + 1) : pause / 2;
        yieldsToSkip = tookLong ? pause : 0;
    }
}
