package dev.quoin.backend.support;

/** Counts calls and their total duration. Thread-safe: updates are serialized, and reads take no lock. */
public final class Meter {
    private volatile long count;
    private volatile long nanos;

    /** Creates a meter with zero counts. */
    public Meter() {}

    /** Records a call that started at the given {@link System#nanoTime} value and ends now. */
    public synchronized void since(long start) {
        count++;
        nanos += System.nanoTime() - start;
    }

    /** Returns the number of calls. */
    public long count() {
        return count;
    }

    /** Returns the total duration of the calls, in nanoseconds. */
    public long nanos() {
        return nanos;
    }
}
