package dev.quoin.core.maintenance;

import java.time.Duration;
import java.time.Instant;

/**
 * Maps the time to the revision at which a recovered cluster continues. That revision grows faster than a cluster can
 * write, so it exceeds all that the cluster has issued, including those that the recovered data does not know. See
 * docs/internals/revisions.md.
 *
 * <p>No release may lower the result for a given time.
 */
public final class ClockRevision {
    /** The amount that requests a bump to the clock. */
    public static final long AMOUNT = -1;

    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");
    private static final long PER_MILLI = 250;

    private ClockRevision() {}

    /** Returns the revision for a Unix time in milliseconds. It is negative before 2026. */
    public static long at(long wallMillis) {
        return (wallMillis - EPOCH.toEpochMilli()) * PER_MILLI;
    }

    /** Returns the time until the clock's revision exceeds the given one, or zero if it already does. */
    public static Duration untilAbove(long revision, long wallMillis) {
        return Duration.ofMillis(Math.max(0, EPOCH.toEpochMilli() + revision / PER_MILLI + 1 - wallMillis));
    }
}
