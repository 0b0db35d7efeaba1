package dev.quoin.control.corruption;

/**
 * The pause between two comparisons, as a multiple of the time that the last hash took. A comparison that a repair or a
 * start needs begins at once. If it has to be repeated, its pause grows to the normal one. Used by one thread.
 */
final class CheckPause {
    private static final int FACTOR = 20;

    private long endedAt;
    private long hashNanos;
    private int urgentAttempts;

    void begin(long now, long lastHashNanos) {
        endedAt = now;
        hashNanos = lastHashNanos;
    }

    void skip() {
        hashNanos = 0;
    }

    boolean isOver(long now, boolean isUrgent) {
        return hashNanos == 0 || now - endedAt >= (isUrgent ? urgentAttempts : FACTOR) * hashNanos;
    }

    void urgentAttemptBegan() {
        urgentAttempts = Math.min(urgentAttempts + 1, FACTOR);
    }

    /** Called when a majority of the voters has confirmed this member's current data. */
    void confirmed() {
        urgentAttempts = 0;
    }
}
