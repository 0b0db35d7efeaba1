package dev.quoin.transport.grpc.http2;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Detects clients that ping too often, using gRPC's rule. A ping that follows the previous one too soon counts as a
 * strike, and at most two strikes are allowed. Any server output on a stream clears the strikes. A client without open
 * streams may ping only every 2 hours.
 */
final class PingPolicy {
    private static final int MAX_STRIKES = 2;
    private static final long IDLE_MIN_NANOS = TimeUnit.HOURS.toNanos(2);

    private final long minNanos;
    private long lastPing;
    private boolean pinged;
    private int strikes;

    PingPolicy(Duration minTime) {
        minNanos = minTime.toNanos();
    }

    /** Clears the strikes after the server has sent headers or data. */
    void sent() {
        strikes = 0;
        pinged = false;
    }

    /** Counts a ping, and returns true if it exceeds the strike limit. */
    boolean exceeded(long nowNanos, boolean hasStreams) {
        long min = hasStreams ? minNanos : IDLE_MIN_NANOS;
        if (pinged && nowNanos - lastPing < min) {
            strikes++;
        }
        pinged = true;
        lastPing = nowNanos;
        return strikes > MAX_STRIKES;
    }
}
