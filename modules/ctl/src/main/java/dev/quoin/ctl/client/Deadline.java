package dev.quoin.ctl.client;

import java.time.Duration;

/** A deadline, which several calls of one command can share. */
public final class Deadline {
    private final long end;
    private final boolean bounded;

    private Deadline(long end, boolean bounded) {
        this.end = end;
        this.bounded = bounded;
    }

    /** Returns a deadline that expires after the given duration. */
    public static Deadline in(Duration duration) {
        return new Deadline(System.nanoTime() + duration.toNanos(), true);
    }

    /** Returns a deadline that never expires. */
    public static Deadline none() {
        return new Deadline(0, false);
    }

    boolean isBounded() {
        return bounded;
    }

    /** Returns the remaining time, which is zero or negative after the deadline. */
    long nanosLeft() {
        return bounded ? end - System.nanoTime() : Long.MAX_VALUE;
    }

    boolean isExpired() {
        return nanosLeft() <= 0;
    }
}
