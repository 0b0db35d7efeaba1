package dev.quoin.core.store;

import dev.quoin.api.storage.WriteTxn;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Updates all affected tables when a key changes. A change begins with {@link #change} and ends with {@link #set} or
 * {@link #delete}. Used by one thread.
 */
final class KeyRows {
    private static final int ROW_OVERHEAD = 80;

    private WriteTxn txn;
    private BlockCounts counts;
    private final TrackedPrefixes prefixes;
    private final RecordCache heads;
    private final HistoryWriter history;
    private final KvRecord previous = new KvRecord();
    private long addedBytes;
    /** The revision of the last deletion. Only a put in that revision needs to look for a deletion of its key. */
    private long deletedAt;

    private boolean hasEarlierDeletions;

    private long revision;
    private int sub;
    private byte[] key = Keys.EMPTY;
    private byte @Nullable [] before;

    KeyRows(WriteTxn txn, BlockCounts counts, TrackedPrefixes prefixes, RecordCache heads, HistoryWriter history) {
        this.history = history;
        this.txn = txn;
        this.counts = counts;
        this.prefixes = prefixes;
        this.heads = heads;
    }

    /** Continues in another transaction, which may be in the middle of a revision. */
    void continueIn(WriteTxn next, BlockCounts nextCounts) {
        txn = next;
        counts = nextCounts;
    }

    /**
     * Begins a change.
     *
     * @param sub its position within the revision
     * @param before the latest version of the key, or null if there is none
     * @return that version decoded, valid until the next change
     */
    @Nullable
    KvRecord change(long revision, int sub, byte[] key, byte @Nullable [] before) {
        KeyLength.require(key, revision);
        this.revision = revision;
        this.sub = sub;
        this.key = key;
        this.before = before;
        return before == null ? null : previous.read(ByteBuffer.wrap(before));
    }

    /** Writes a new version of the key. */
    void set(byte[] record, long version, long lease) {
        byte[] head = before;
        long oldLease = 0;
        LogRow deletion = head == null && deletedAt == revision ? LogRow.find(txn, revision, key) : null;
        byte[] row;
        if (deletion != null) {
            row = putAfter(deletion);
        } else if (head != null) {
            oldLease = previous.lease();
            history.put(txn, revision, HistoryKey.of(key, previous.modRevision()), head);
            row = LogRow.change(sub, false, previous.modRevision(), head.length);
        } else {
            // A version above 1 means that the key is not new, although its previous version has been compacted away.
            row = version > 1 ? LogRow.change(sub, false, 0) : LogRow.creation(sub);
        }
        heads.put(txn, key, record, head != null);
        if (head == null) {
            // Count the key after the put: if this splits a block, the split counts the head rows and must see the new
            // row.
            counts.created(key);
        }
        txn.put(Tables.LOG, LogRow.key(revision, key), row);
        LeaseKeys.move(txn, key, oldLease, lease);
        grow(StoreSize.of(key.length, record.length), head == null ? 1 : 0);
    }

    /**
     * Returns the log row for a key that was deleted and then put in the same revision. The new version takes the place
     * of the tombstone. The put's row inherits the deletion's link to the previous version, without which no compaction
     * would remove that version.
     */
    private byte[] putAfter(LogRow deletion) {
        if (deletion.deletedPut() != null) {
            throw new IllegalArgumentException("revision " + revision + " sets a key twice, expected at most once");
        }
        history.delete(txn, revision, HistoryKey.of(key, revision));
        grow(-StoreSize.of(key.length, 0), 0);
        hasEarlierDeletions = true;
        return new LogRow(
                        revision,
                        key,
                        sub,
                        false,
                        false,
                        deletion.previous(),
                        deletion.previousBytes(),
                        deletion.sub(),
                        null)
                .value();
    }

    /** Raises the store's format if the rows need that. Must not be called during an {@link UnfinishedRevision}. */
    void markFormat() {
        if (hasEarlierDeletions) {
            StoreFormat.raise(txn, StoreFormat.WITH_EARLIER_DELETIONS);
            hasEarlierDeletions = false;
        }
    }

    /** Deletes the key. */
    void delete() {
        deletedAt = revision;
        byte[] head = before;
        byte[] row;
        if (head == null) {
            row = LogRow.change(sub, true, 0);
        } else {
            row = previous.modRevision() == revision ? deletedPut(head) : superseded(head);
            heads.delete(txn, key);
            counts.deleted(key);
            LeaseKeys.move(txn, key, previous.lease(), 0);
        }
        txn.put(Tables.LOG, LogRow.key(revision, key), row);
        history.put(txn, revision, HistoryKey.of(key, revision), Keys.EMPTY);
        grow(StoreSize.of(key.length, 0), head == null ? 0 : -1);
    }

    private void grow(long bytes, int keys) {
        addedBytes += bytes;
        prefixes.add(key, bytes, keys);
    }

    private byte[] superseded(byte[] head) {
        history.put(txn, revision, HistoryKey.of(key, previous.modRevision()), head);
        return LogRow.change(sub, true, previous.modRevision(), head.length);
    }

    /**
     * Returns the log row for a key that was put and then deleted in the same revision. The version that was put is
     * visible only to watchers and hashes, so that version is stored inside the deletion's log row. The deletion's row
     * also inherits the put's link to the previous version of the key, and any deletion before the put.
     */
    private byte[] deletedPut(byte[] head) {
        grow(-StoreSize.of(key.length, head.length), 0);
        LogRow set = LogRow.find(txn, revision, key);
        if (set == null) {
            throw new IllegalStateException("revision " + revision + " put a key but has no revision log row for it");
        }
        LogRow.DeletedPut deletedPut = new LogRow.DeletedPut(set.sub(), set.creation(), head);
        return new LogRow(revision, key, sub, true, false, set.previous(), -1, set.earlierDeletion(), deletedPut)
                .value();
    }

    /** Returns and resets the change in the store's {@linkplain StoreSize size}. */
    long takeAddedBytes() {
        long added = addedBytes;
        addedBytes = 0;
        return added;
    }

    /** Estimates the heap that one change takes until it is committed: up to five rows, and an event. */
    static long heapBytes(byte[] key, int recordBytes) {
        return 6L * (ROW_OVERHEAD + key.length) + recordBytes;
    }
}
