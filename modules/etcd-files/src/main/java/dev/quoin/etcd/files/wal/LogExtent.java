package dev.quoin.etcd.files.wal;

import dev.quoin.protocol.raft.Entry;
import dev.quoin.protocol.raft.HardState;
import dev.quoin.protocol.wal.Snapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a log holds in the end: up to which index, and of which terms. Told of all records in order. A member that takes
 * over the state of another gives up the entries that it has and goes on behind that state; so does a log that was
 * written for a state from elsewhere.
 */
final class LogExtent {
    /** Entries of one term, from an index on. */
    private record Run(long from, long term) {}

    private final Deque<Run> runs = new ArrayDeque<>();
    /** For each index at which the log was truncated, the number of entries written before. Both ascend. */
    private final NavigableMap<Long, Long> truncations = new TreeMap<>();

    private long last;
    private long seen;
    private long givenUp;

    /** A state that the log does not lead to. It counts once the log goes on from it. */
    private @Nullable Snapshot received;

    void entry(Entry entry) {
        long index = entry.getIndex();
        Snapshot state = received;
        if (state != null && index > state.getIndex()) {
            beginAt(state);
        }
        received = null;
        if (index <= last) {
            truncations.tailMap(index, true).clear();
            truncations.put(index, seen);
        }
        if (index > last + 1) {
            // The files with the entries between were removed.
            runs.clear();
        }
        while (!runs.isEmpty() && runs.getLast().from() >= index) {
            runs.removeLast();
        }
        if (runs.isEmpty() || runs.getLast().term() != entry.getTerm()) {
            runs.addLast(new Run(index, entry.getTerm()));
        }
        last = index;
        seen++;
    }

    void snapshot(Snapshot snapshot) {
        received = leadsTo(snapshot) ? null : snapshot;
    }

    void state(HardState state) {
        Snapshot snapshot = received;
        if (snapshot != null && state.getCommit() >= snapshot.getIndex()) {
            beginAt(snapshot);
        }
    }

    /** Whether the member made the state itself, from entries that it still has or had once. */
    private boolean leadsTo(Snapshot snapshot) {
        long index = snapshot.getIndex();
        return !runs.isEmpty()
                && (index < runs.getFirst().from() || index <= last && term(index) == snapshot.getTerm());
    }

    private void beginAt(Snapshot snapshot) {
        runs.clear();
        runs.addLast(new Run(snapshot.getIndex(), snapshot.getTerm()));
        last = snapshot.getIndex();
        givenUp = seen;
        received = null;
    }

    /** The index of the last entry, or of the state that the log begins with. */
    long last() {
        return last;
    }

    /** The term of an entry, or of the state that the log begins with; 0 where neither is there. */
    long term(long index) {
        long term = 0;
        if (index <= last) {
            for (Run run : runs) {
                term = run.from() <= index ? run.term() : term;
            }
        }
        return term;
    }

    /**
     * Returns how many entries, counted from the start of the first file, a reader of the entries after an index must
     * skip. A received snapshot or a truncation at or below the index has discarded those that it would read.
     */
    long discarded(long after) {
        Map.Entry<Long, Long> truncation = truncations.floorEntry(after);
        return truncation == null ? givenUp : Math.max(givenUp, truncation.getValue());
    }
}
