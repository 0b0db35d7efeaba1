package dev.quoin.ctl.command.diagnose;

import dev.quoin.protocol.cost.CostMinute;
import dev.quoin.protocol.cost.MemberVitals;

/** One minute of one member. A member that restarts has two for the same minute of the clock. */
record Minute(String member, CostMinute costs) {
    /** Keeps the first seconds of the current minute from looking like a flood. */
    private static final double MIN_SECONDS = 10;

    MemberVitals vitals() {
        return costs.getVitals();
    }

    /** Returns the divisor for rates. */
    double seconds() {
        return Math.max(MIN_SECONDS, costs.getDurationMillis() / 1e3);
    }

    /** Returns true if the process began less than {@code millis} before this minute. */
    boolean startedWithin(long millis) {
        long started = costs.getProcessStartMillis();
        return started == 0
                ? costs.getNumber() * Slice.MINUTE_MILLIS <= millis
                : costs.getStartMillis() - started <= millis;
    }
}
