package dev.quoin.consensus.raft.algorithm.log;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.consensus.raft.algorithm.message.Entry;
import dev.quoin.consensus.raft.algorithm.message.Snapshot;
import dev.quoin.consensus.raft.algorithm.trace.InvariantViolation;
import dev.quoin.consensus.raft.algorithm.trace.Trace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's log: the stable entries in storage, the unstable tail, and the commit index. {@link Applying} tracks the
 * applied index.
 */
public final class RaftLog {
    private final Storage storage;
    private final Trace trace;
    private final Unstable unstable;
    private final Applying applying;
    private long committed;
    private boolean appliesAhead;

    /** The last entry that changes the membership or overwrote another. No entry is applied ahead of its write. */
    private long writeBarrier;

    /**
     * Creates a log over the given storage. The commit and applied indexes start at the index of the storage's last
     * snapshot.
     */
    public RaftLog(Storage storage, Trace trace, long maxApplyingBytes) {
        this.storage = storage;
        this.trace = trace;
        this.unstable = new Unstable(storage.lastIndex() + 1, trace);
        this.committed = storage.firstIndex() - 1;
        this.applying = new Applying(this, trace, committed, maxApplyingBytes);
    }

    /** Returns the tracker of delivered and applied entries. */
    public Applying applying() {
        return applying;
    }

    /** Returns the highest index known to be committed. */
    public long committed() {
        return committed;
    }

    /** Returns the index of the first entry that can be read. */
    public long firstIndex() {
        Snapshot pending = unstable.snapshot();
        return pending != null ? pending.index() + 1 : storage.firstIndex();
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return unstable.lastIndex();
    }

    /** Returns the term of the last entry. */
    public long lastTerm() {
        long term = term(lastIndex());
        if (term == Storage.UNKNOWN_TERM) {
            throw trace.fatal("the term of the last entry, at index %d, is unknown", lastIndex());
        }
        return term;
    }

    /** Returns the highest index known to be durable. */
    public long stableIndex() {
        return unstable.offset() - 1;
    }

    /**
     * Returns the term at an index from {@code firstIndex() - 1} to {@code lastIndex()}. Returns
     * {@link Storage#UNKNOWN_TERM} for any other index.
     */
    public long term(long index) {
        long term = unstable.term(index);
        if (term != Storage.UNKNOWN_TERM) {
            return term;
        }
        boolean inStorage = index <= stableIndex() && unstable.snapshot() == null;
        return inStorage ? storage.term(index) : Storage.UNKNOWN_TERM;
    }

    /** Returns true if the entry at the given index is known to have the given term. */
    public boolean matches(long index, long term) {
        return term(index) == term;
    }

    /**
     * Returns true if a log with this last index and term is at least as up to date as this one (Raft thesis, section
     * 3.6.1).
     */
    public boolean isUpToDate(long theirLastIndex, long theirLastTerm) {
        long ours = lastTerm();
        return theirLastTerm > ours || (theirLastTerm == ours && theirLastIndex >= lastIndex());
    }

    /** Appends entries. Any uncommitted entries at or after the index of the first new entry are replaced. */
    public void append(List<Entry> entries) {
        if (entries.isEmpty()) {
            return;
        }
        long after = entries.getFirst().index() - 1;
        if (after < committed) {
            throw trace.fatal("an append after index %d would overwrite entries committed up to %d", after, committed);
        }
        if (after < lastIndex()) {
            writeBarrier = after + 1;
        }
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).type().changesMembership()) {
                writeBarrier = after + 1 + i;
            }
        }
        unstable.truncateAndAppend(entries);
    }

    /** Sets whether committed entries may be applied before they are durable on this member. */
    public void setAppliesAhead(boolean on) {
        appliesAhead = on;
    }

    /**
     * Returns true if committed entries may now be applied before they are durable on this member. The durable log is
     * then a prefix of this log, and has every membership change. A restart relies on both.
     */
    public boolean appliesAhead() {
        return appliesAhead && stableIndex() >= writeBarrier;
    }

    /** Raises the commit index. It never decreases. */
    public void commitTo(long index) {
        if (index <= committed) {
            return;
        }
        if (index > lastIndex()) {
            InvariantViolation lost = trace.fatal(
                    "cannot commit index %d: the log ends at %d, so it has lost acknowledged entries",
                    index, lastIndex());
            // The cause identifies this as damage to the member's files, which a restart cannot repair.
            lost.initCause(new ClusterException(ClusterException.Reason.CORRUPT, String.valueOf(lost.getMessage())));
            throw lost;
        }
        committed = index;
    }

    /** Commits up to an index if the entry there has the given term. Returns true if the commit index advanced. */
    public boolean maybeCommit(long index, long term) {
        if (index > committed && matches(index, term)) {
            commitTo(index);
            return true;
        }
        return false;
    }

    /** Replaces the log with a snapshot. */
    public void restore(Snapshot snapshot) {
        trace.info(
                "replacing the log (%s) with the snapshot at index %d, term %d",
                this, snapshot.index(), snapshot.term());
        committed = snapshot.index();
        writeBarrier = 0;
        unstable.restore(snapshot);
    }

    /** Returns a snapshot for a follower, or null if none is available now. */
    public @Nullable Snapshot snapshot() {
        Snapshot pending = unstable.snapshot();
        return pending != null ? pending : storage.snapshot();
    }

    /** Returns true if a snapshot waits to be installed, or is being installed. */
    public boolean hasPendingSnapshot() {
        return unstable.snapshot() != null;
    }

    /**
     * Returns the snapshot that is waiting to be installed and has not been passed to storage yet, or null if there is
     * none.
     */
    public @Nullable Snapshot nextSnapshot() {
        return unstable.nextSnapshot();
    }

    /** Returns true if entries wait to be written. */
    public boolean hasNextEntries() {
        return unstable.hasNextEntries();
    }

    /** Returns the entries that have not been passed to storage yet. */
    public List<Entry> nextEntries() {
        return unstable.nextEntries();
    }

    /** Returns true if entries wait to be written, or are being written. */
    public boolean hasUnstableEntries() {
        return unstable.size() > 0;
    }

    /** Marks all unstable entries and the snapshot as being written. */
    public void acceptUnstable() {
        unstable.acceptInProgress();
    }

    /**
     * Marks the entries up to this index and term as durable. The caller must ensure that no write in progress can
     * overwrite them.
     */
    public void stableTo(long index, long term) {
        unstable.stableTo(index, term);
    }

    /** Marks the snapshot at an index as durable. */
    public void stableSnapshotTo(long index) {
        unstable.stableSnapshotTo(index);
    }

    /**
     * Returns the entries that start at {@code index}, up to a size limit. Returns an empty list if the index is past
     * the end of the log or the entries are being loaded. Returns null if the entry at {@code index} was compacted.
     */
    public @Nullable List<Entry> entriesFrom(long index, long maxBytes) {
        return index > lastIndex() ? List.of() : slice(index, lastIndex() + 1, maxBytes);
    }

    /**
     * Returns the entries in {@code [from, to)}, up to a size limit. The first entry is included even if it exceeds the
     * limit. Returns an empty list while the entries are being loaded, and null if the entry at {@code from} was
     * compacted.
     */
    public @Nullable List<Entry> slice(long from, long to, long maxBytes) {
        if (from > to || to > lastIndex() + 1) {
            throw trace.fatal(
                    "cannot read entries [%d, %d): the log holds %d to %d", from, to, firstIndex(), lastIndex());
        }
        if (from == to) {
            return List.of();
        }
        if (from >= unstable.offset()) {
            return EntrySlice.limit(unstable.slice(from, to), maxBytes);
        }
        if (from < firstIndex()) {
            return null;
        }
        return SpanningRead.read(storage, unstable, from, to, maxBytes);
    }

    /** Returns true if a committed entry that is not applied yet is a membership change. */
    public boolean hasUnappliedConfChange() {
        long from = applying.applied() + 1;
        long end = committed + 1;
        long stableEnd = Math.min(end, unstable.offset());
        if (from < stableEnd && storage.hasConfChange(from, stableEnd)) {
            return true;
        }
        long unstableFrom = Math.max(from, stableEnd);
        if (unstableFrom < end) {
            for (Entry entry : unstable.slice(unstableFrom, end)) {
                if (entry.type().changesMembership()) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "committed %d, applied %d, delivered %d, first unstable %d, first unwritten %d, %d unstable entries"
                .formatted(
                        committed,
                        applying.applied(),
                        applying.deliveredIndex(),
                        unstable.offset(),
                        unstable.offsetInProgress(),
                        unstable.size());
    }
}
