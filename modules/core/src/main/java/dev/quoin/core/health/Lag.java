package dev.quoin.core.health;

import java.util.ArrayDeque;
import java.util.Deque;

/** Measures from periodic samples how far a member trails the others. Not thread-safe. */
final class Lag {
    /** A member that makes progress may trail the others by this many election timeouts. */
    private static final int MAX_DELAY_TIMEOUTS = 5;

    private final long electionNanos;

    /** The others' indexes that the member has not reached, oldest first. At most one of them is overdue. */
    private final Deque<Sample> unreached = new ArrayDeque<>();

    private long lastApplied;
    private long progressAt;

    /** The extent of a member's lag, in ascending order. */
    enum Extent {
        NONE,
        SHORT,
        /** The member trails, and has applied nothing for an election timeout. */
        IDLE,
        /** The member has not applied an entry that another had applied several election timeouts ago. */
        LONG
    }

    private record Sample(long index, long deadline) {}

    Lag(long electionNanos) {
        this.electionNanos = electionNanos;
    }

    /** Adds a sample. If {@code othersApplied} falls, the higher samples have expired. */
    Extent sample(long applied, long othersApplied, long now) {
        if (applied >= othersApplied || applied != lastApplied) {
            lastApplied = applied;
            progressAt = now;
        }
        unreached.add(new Sample(othersApplied, now + MAX_DELAY_TIMEOUTS * electionNanos));
        unreached.removeIf(sample -> sample.index <= applied || sample.index > othersApplied);
        Sample overdue = null;
        while (!unreached.isEmpty() && now - unreached.getFirst().deadline >= 0) {
            overdue = unreached.removeFirst();
        }
        if (overdue != null) {
            unreached.addFirst(overdue);
            return Extent.LONG;
        }
        if (unreached.isEmpty()) {
            return Extent.NONE;
        }
        return now - progressAt >= electionNanos ? Extent.IDLE : Extent.SHORT;
    }
}
