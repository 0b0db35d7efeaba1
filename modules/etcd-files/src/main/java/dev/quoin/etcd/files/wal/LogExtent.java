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
 * Tracks the last index and the terms of a log while its records are replayed in order. A log may continue from a
 * snapshot instead of from earlier entries. This happens if the member installed a snapshot and discarded its entries,
 * or if the log was created for restored state.
 */
final class LogExtent {
    /** A run of consecutive entries that have the same term, starting at index {@code from}. */
    private record Run(long from, long term) {}

    private final Deque<Run> runs = new ArrayDeque<>();
    /**
     * Maps each index at which the log was truncated to the number of entries written before that truncation. The
     * values ascend with the keys.
     */
    private final NavigableMap<Long, Long> truncations = new TreeMap<>();

    private long last;
    private long seen;
    private long givenUp;

    /**
     * A received snapshot that does not match the log's entries. The snapshot replaces those entries only when a later
     * record shows that the log continues from the snapshot.
     */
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
            // The indexes have a gap, because the files that held the missing entries were purged.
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

    /**
     * Returns true if the member created the snapshot from its own entries, which are either still in the log or were
     * compacted.
     */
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

    /** Returns the index of the last entry, or of the snapshot that the log starts from. */
    long last() {
        return last;
    }

    /** Returns the term of an entry or of the initial snapshot, or 0 if the index has neither. */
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
     * Returns the number of entries that a reader must skip if it wants the entries after the index {@code after}. The
     * count starts at the beginning of the first file. A skipped entry may have an index above {@code after}, but only
     * if a received snapshot or a truncation at or below {@code after} has discarded that entry.
     */
    long discarded(long after) {
        Map.Entry<Long, Long> truncation = truncations.floorEntry(after);
        return truncation == null ? givenUp : Math.max(givenUp, truncation.getValue());
    }
}
