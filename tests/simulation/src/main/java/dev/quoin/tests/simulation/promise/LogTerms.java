package dev.quoin.tests.simulation.promise;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The terms of the entries of a Raft log. Two logs with the same term at an index are equal up to that index. */
final class LogTerms {

    /** The result for an index that the log does not hold. */
    static final long UNKNOWN = -1;

    /** The term from each index on. */
    private final NavigableMap<Long, Long> runs = new TreeMap<>();

    private long start;
    private long last;

    LogTerms() {
        runs.put(0L, 0L);
    }

    LogTerms copy() {
        LogTerms copy = new LogTerms();
        copy.runs.putAll(runs);
        copy.start = start;
        copy.last = last;
        return copy;
    }

    /** Returns the index before the first entry. The store or a snapshot must hold all entries up to it. */
    long start() {
        return start;
    }

    long last() {
        return last;
    }

    long lastTerm() {
        return term(last);
    }

    long term(long index) {
        return index < start || index > last
                ? UNKNOWN
                : Objects.requireNonNull(runs.floorEntry(index)).getValue();
    }

    /** Returns true if the log holds a committed entry, or has discarded it in favor of the state. */
    boolean holds(long index, long term) {
        return index < start || term(index) == term;
    }

    /** Returns true if this log is more up-to-date than one that ends as given (Raft thesis, section 3.6.1). */
    boolean isAheadOf(long lastIndex, long lastTerm) {
        return lastTerm() > lastTerm || lastTerm() == lastTerm && last > lastIndex;
    }

    /** Appends an entry, which replaces all entries from its index on. */
    void append(long index, long term) {
        if (index <= last) {
            runs.tailMap(index, true).clear();
        }
        if (runs.isEmpty() || runs.lastEntry().getValue() != term) {
            runs.put(index, term);
        }
        last = index;
    }

    /** @param replaces true to discard the later entries too */
    void startAt(long index, long term, boolean replaces) {
        if (replaces || index > last) {
            append(index, term);
        }
        runs.putIfAbsent(index, term);
        start = index;
    }
}
