package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.trace.Trace;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tail of the log that is not yet known to be durable. An entry first waits to be passed to storage. It then counts
 * as "in progress" until storage reports it as stable. The tail may overlap the stored log, in which case the stored
 * entries will be overwritten.
 *
 * <p>Other threads hold views of the entry array, so each element is written only once. Replacing entries allocates a
 * new array.
 */
final class Unstable {
    private static final Entry[] NONE = new Entry[0];

    private final Trace trace;
    private Entry[] array = NONE;
    private int start;
    private int size;
    private long offset;
    private long offsetInProgress;
    private @Nullable Snapshot snapshot;
    private boolean snapshotInProgress;

    Unstable(long offset, Trace trace) {
        this.offset = offset;
        this.offsetInProgress = offset;
        this.trace = trace;
    }

    /** Returns the index of the first unstable entry, or the last index plus 1 if there is none. */
    long offset() {
        return offset;
    }

    /** Returns the index of the first entry that has not been passed to storage yet. */
    long offsetInProgress() {
        return offsetInProgress;
    }

    int size() {
        return size;
    }

    long lastIndex() {
        return offset + size - 1;
    }

    /** Returns the snapshot that is waiting or being installed, or null. */
    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    /**
     * Returns the term of the unstable entry or snapshot at the given index, or {@link Storage#UNKNOWN_TERM} if there
     * is none.
     */
    long term(long index) {
        if (index >= offset && index <= lastIndex()) {
            return array[start + (int) (index - offset)].term();
        }
        Snapshot pending = snapshot;
        return pending != null && pending.index() == index ? pending.term() : Storage.UNKNOWN_TERM;
    }

    boolean hasNextEntries() {
        return offsetInProgress <= lastIndex();
    }

    /** Returns the entries that have not been passed to storage yet. */
    List<Entry> nextEntries() {
        return hasNextEntries() ? slice(offsetInProgress, lastIndex() + 1) : List.of();
    }

    /** Returns the snapshot unless it was already passed to storage. */
    @Nullable
    Snapshot nextSnapshot() {
        return snapshotInProgress ? null : snapshot;
    }

    /** Marks all unstable entries and the snapshot as being written. */
    void acceptInProgress() {
        if (size > 0) {
            offsetInProgress = lastIndex() + 1;
        }
        snapshotInProgress = snapshot != null;
    }

    /**
     * Marks the entries up to this index and term as durable. The caller must ensure that no write in progress can
     * overwrite them.
     */
    void stableTo(long index, long term) {
        long ours = term(index);
        if (ours == Storage.UNKNOWN_TERM) {
            trace.debug("ignored a write report for index %d, which is not an unstable entry", index);
        } else if (index < offset) {
            trace.debug("ignored a write report for index %d, which a pending snapshot covers", index);
        } else if (ours != term) {
            trace.debug(
                    "ignored a write report for index %d, term %d: index %d now has term %d", index, term, index, ours);
        } else {
            dropUpTo(index);
        }
    }

    private void dropUpTo(long index) {
        int dropped = (int) (index + 1 - offset);
        start += dropped;
        size -= dropped;
        offset = index + 1;
        offsetInProgress = Math.max(offsetInProgress, offset);
        if (size == 0) {
            // Drop the whole array to release the entries, which may be large. Clearing its elements instead would
            // change views that are still in use.
            array = NONE;
            start = 0;
        }
    }

    void stableSnapshotTo(long index) {
        Snapshot pending = snapshot;
        if (pending != null && pending.index() == index) {
            snapshot = null;
            snapshotInProgress = false;
        }
    }

    /** Replaces the log with a snapshot. */
    void restore(Snapshot replacement) {
        offset = replacement.index() + 1;
        offsetInProgress = offset;
        array = NONE;
        start = 0;
        size = 0;
        snapshot = replacement;
        snapshotInProgress = false;
    }

    /** Appends entries. Any existing entries at or after the index of the first new entry are replaced. */
    void truncateAndAppend(List<Entry> entries) {
        long first = entries.getFirst().index();
        if (first == offset + size) {
            append(entries);
        } else if (first <= offset) {
            trace.info("overwriting the log from index %d, including all unstable entries", first);
            begin(NONE, 0, 0);
            offset = first;
            offsetInProgress = first;
            append(entries);
        } else {
            trace.info("overwriting the unstable entries from index %d", first);
            begin(array, start, (int) (first - offset));
            offsetInProgress = Math.min(offsetInProgress, first);
            append(entries);
        }
    }

    /** Replaces the array with a copy of a range of {@code source}. */
    private void begin(Entry[] source, int from, int count) {
        array = Arrays.copyOfRange(source, from, from + count);
        start = 0;
        size = count;
    }

    private void append(List<Entry> entries) {
        int needed = size + entries.size();
        if (start + needed > array.length) {
            int spare = array.length == 0 ? 0 : needed / 2;
            array = Arrays.copyOfRange(array, start, start + needed + spare);
            start = 0;
        }
        for (int i = 0; i < entries.size(); i++) {
            array[start + size++] = entries.get(i);
        }
    }

    /** Returns the entries in {@code [from, to)}, all of which must be unstable. */
    List<Entry> slice(long from, long to) {
        if (from > to) {
            throw trace.fatal("the range of unstable entries starts at %d, after its end %d", from, to);
        }
        if (from < offset || to > offset + size) {
            throw trace.fatal(
                    "cannot read unstable entries [%d, %d): only [%d, %d) are unstable",
                    from, to, offset, offset + size);
        }
        return new EntrySlice(array, start + (int) (from - offset), start + (int) (to - offset));
    }
}
