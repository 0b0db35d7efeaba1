package dev.quoin.ctl.client;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A deadline, which several calls of one command can share. Thread-safe. */
public final class Deadline {
    private final LongSupplier clock;
    private final AtomicLong end;
    private final boolean bounded;

    private Deadline(LongSupplier clock, long end, boolean bounded) {
        this.clock = clock;
        this.end = new AtomicLong(end);
        this.bounded = bounded;
    }

    /** Returns a deadline that expires after the given duration. */
    public static Deadline in(Duration duration) {
        return in(duration, System::nanoTime);
    }

    static Deadline in(Duration duration, LongSupplier clock) {
        return new Deadline(clock, clock.getAsLong() + duration.toNanos(), true);
    }

    /** Returns a deadline that never expires. */
    public static Deadline none() {
        return new Deadline(System::nanoTime, 0, false);
    }

    boolean isBounded() {
        return bounded;
    }

    /** Runs work that does not wait for a server, and postpones the deadline by the time that it takes. */
    void exclude(Runnable work) {
        long start = clock.getAsLong();
        work.run();
        end.addAndGet(clock.getAsLong() - start);
    }

    /** Returns the remaining time, which is zero or negative after the deadline. */
    long nanosLeft() {
        return bounded ? end.get() - clock.getAsLong() : Long.MAX_VALUE;
    }

    /** Returns true after the deadline. */
    public boolean isExpired() {
        return nanosLeft() <= 0;
    }
}
