package dev.quoin.core.cost;

import java.util.concurrent.TimeUnit;

/** The sums of one row of the cost table. Not thread-safe. */
public final class Tally {
    /** Bounds the size of a row. */
    private static final int MAX_ERROR_LENGTH = 96;

    /** Indexed by the ordinal of the {@link Measure}. */
    final long[] values = new long[Measure.ALL.length];

    private long largestDeletion;
    private long deleteRevision;
    private long slowSeconds;

    /** The candidate of Boyer and Moore's majority vote, and its lead over the other errors. */
    private String error = "";

    private long errorLead;

    public void add(Measure measure, long amount) {
        values[measure.ordinal()] += amount;
    }

    /** Adds keys that were deleted at a revision. */
    public void addDeleted(long keys, long revision) {
        add(Measure.DELETED_KEYS, keys);
        keepLargest(keys, revision);
    }

    /** Adds a slow call that ended at a time of the monotonic clock. */
    public void addSlow(long nanoTime) {
        add(Measure.SLOW_CALLS, 1);
        slowSeconds |= 1L << Math.floorMod(TimeUnit.NANOSECONDS.toSeconds(nanoTime), Long.SIZE);
    }

    public void addError(String text) {
        add(Measure.ERRORS, 1);
        vote(text.length() <= MAX_ERROR_LENGTH ? text : text.substring(0, MAX_ERROR_LENGTH), 1);
    }

    void add(Tally other) {
        for (int i = 0; i < values.length; i++) {
            values[i] += other.values[i];
        }
        keepLargest(other.largestDeletion, other.deleteRevision);
        slowSeconds |= other.slowSeconds;
        vote(other.error, other.errorLead);
    }

    private void keepLargest(long keys, long revision) {
        if (keys > largestDeletion) {
            largestDeletion = keys;
            deleteRevision = revision;
        }
    }

    private void vote(String text, long votes) {
        errorLead += text.equals(error) ? votes : -votes;
        if (errorLead < 0) {
            error = text;
            errorLead = -errorLead;
        }
    }

    long get(Measure measure) {
        return values[measure.ordinal()];
    }

    long deleteRevision() {
        return deleteRevision;
    }

    long slowSeconds() {
        return slowSeconds;
    }

    String mainError() {
        return error;
    }

    static Tally of(Measure measure, long amount) {
        Tally tally = new Tally();
        tally.add(measure, amount);
        return tally;
    }
}
