package dev.quoin.core.relay;

import java.util.ArrayDeque;
import java.util.Deque;

/** Decides from periodic samples whether a member's events are too late for its clients. Not thread-safe. */
final class Lag {
    /** A member that makes progress may trail the leader by this many election timeouts. */
    private static final int MAX_DELAY_TIMEOUTS = 5;

    private final long electionNanos;

    /** The leader's indexes that the member has not reached, oldest first. At most one of them is overdue. */
    private final Deque<Sample> unreached = new ArrayDeque<>();

    private long lastApplied;
    private long progressAt;

    private record Sample(long index, long deadline) {}

    Lag(long electionNanos) {
        this.electionNanos = electionNanos;
    }

    /** Adds a sample. Returns true if the member trails too far, or has applied nothing for an election timeout. */
    boolean isExcessive(long applied, long leaderApplied, long now) {
        if (applied >= leaderApplied || applied != lastApplied) {
            lastApplied = applied;
            progressAt = now;
        }
        unreached.add(new Sample(leaderApplied, now + MAX_DELAY_TIMEOUTS * electionNanos));
        unreached.removeIf(sample -> sample.index <= applied);
        Sample overdue = null;
        while (!unreached.isEmpty() && now - unreached.getFirst().deadline >= 0) {
            overdue = unreached.removeFirst();
        }
        if (overdue != null) {
            unreached.addFirst(overdue);
        }
        return overdue != null || now - progressAt >= electionNanos;
    }
}
