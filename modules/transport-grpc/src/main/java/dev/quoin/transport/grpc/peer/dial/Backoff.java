package dev.quoin.transport.grpc.peer.dial;

import java.util.concurrent.TimeUnit;

/**
 * The pauses between the dials of one link. They grow exponentially, but stay at etcd's 100 ms for a while after a
 * working link has broken. Longer pauses would miss most of the time in which a flapping link works. Not thread-safe.
 */
final class Backoff {
    private static final long FIRST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int QUICK_DIALS = 50;

    private int quickDials;

    void linkBroke() {
        quickDials = QUICK_DIALS;
    }

    boolean hasBrokenRecently() {
        return quickDials > 0;
    }

    /** Returns the next pause, without jitter. */
    long nextNanos(int failures) {
        long longest = quickDials > 0 ? QUICK_NANOS : LONGEST_NANOS;
        quickDials = Math.max(0, quickDials - 1);
        return Math.min(FIRST_NANOS << Math.min(failures, 10), longest);
    }
}
