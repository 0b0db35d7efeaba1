package dev.quoin.consensus.raft.runtime;

/**
 * Predicts whether the leader saves a message by delaying a commit index. It does so only if new entries follow in time
 * to carry the index. Otherwise the delay costs a timer, and makes the followers' watch events late.
 *
 * <p>The prediction is the moving average of the gap between a commit and the next entry. The write rate would not do:
 * a client that waits for a slow disk writes rarely, but right after each commit. Used only by the raft thread.
 */
final class CommitDelay {
    /** The reciprocal of the newest gap's weight in the average. */
    private static final int WINDOW = 8;

    private final long thresholdNanos;
    private long meanGapNanos;
    private long lastIndex;
    private boolean inGap;
    private long gapStartNanos;

    CommitDelay(long delayNanos) {
        // At this mean, 18% of independent writes arrive within the delay. The others' commits then at least do not
        // compete with the leader's responses.
        thresholdNanos = 5 * delayNanos;
        meanGapNanos = thresholdNanos;
    }

    /**
     * Records the state at the end of a round.
     *
     * @param deferred true if a follower lacks only the commit index
     */
    void observe(long lastIndex, boolean deferred, long nowNanos) {
        if (inGap && lastIndex != this.lastIndex) {
            inGap = false;
            // One long gap turns the delay off. The cap lets a burst turn it on again within about 16 writes.
            long gap = Math.min(nowNanos - gapStartNanos, WINDOW * thresholdNanos);
            meanGapNanos += (gap - meanGapNanos) / WINDOW;
        }
        this.lastIndex = lastIndex;
        if (deferred && !inGap) {
            inGap = true;
            gapStartNanos = nowNanos;
        }
    }

    /** Returns true if the leader should wait for the next entries before it sends the commit index. */
    boolean isWorthwhile() {
        return meanGapNanos < thresholdNanos;
    }
}
