package dev.quoin.consensus.raft.runtime;

/**
 * Measures how long pending work has made no progress. It counts ticks instead of elapsed time, so that a pause of the
 * whole process is not mistaken for a stall. Owned by the raft thread.
 */
final class WaitTimer {
    private final int periodTicks;
    private boolean wasPending;
    private long lastProgress;
    private int ticks;
    private int age;
    private int longestInPeriod;
    private int longestInLastPeriod;

    /**
     * Creates a timer.
     *
     * @param periodTicks the length of a period; {@link #longestRecent} remembers a wait for between one and two
     *     periods
     */
    WaitTimer(int periodTicks) {
        this.periodTicks = periodTicks;
    }

    /**
     * Advances the timer by one tick.
     *
     * @param progress any value that changes when the work advances
     */
    void tick(boolean pending, long progress) {
        if (++age > periodTicks) {
            age = 0;
            longestInLastPeriod = longestInPeriod;
            longestInPeriod = 0;
        }
        if (pending && wasPending && progress == lastProgress) {
            ticks++;
        } else {
            longestInPeriod = Math.max(longestInPeriod, ticks);
            ticks = 0;
        }
        wasPending = pending;
        lastProgress = progress;
    }

    /** Returns the length of the current wait. */
    int ticks() {
        return ticks;
    }

    /** Returns the length of the longest wait that ended recently. */
    int longestRecent() {
        return Math.max(longestInPeriod, longestInLastPeriod);
    }
}
