package dev.quoin.core.cost;

/** The sums of one row of the cost table. Not thread-safe. */
public final class Tally {
    /** Indexed by the ordinal of the {@link Measure}. */
    final long[] values = new long[Measure.ALL.length];

    private long deleteRevision;

    public void add(Measure measure, long amount) {
        values[measure.ordinal()] += amount;
    }

    /** Adds keys that were deleted at a revision. */
    public void addDeleted(long keys, long revision) {
        add(Measure.DELETED_KEYS, keys);
        keepLowest(revision);
    }

    void add(Tally other) {
        for (int i = 0; i < values.length; i++) {
            values[i] += other.values[i];
        }
        keepLowest(other.deleteRevision);
    }

    private void keepLowest(long revision) {
        if (revision != 0 && (deleteRevision == 0 || revision < deleteRevision)) {
            deleteRevision = revision;
        }
    }

    long get(Measure measure) {
        return values[measure.ordinal()];
    }

    long deleteRevision() {
        return deleteRevision;
    }

    static Tally of(Measure measure, long amount) {
        Tally tally = new Tally();
        tally.add(measure, amount);
        return tally;
    }
}
