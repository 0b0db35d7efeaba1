package dev.quoin.core.store;

import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.response.RequestException;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.protocol.error.EtcdError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a batch of requests. Each request that changes keys creates one revision, which ends with
 * {@link #endRequest}. Reads through this view see all writes so far. Used by the apply thread.
 *
 * <p>A batch is normally one backend transaction. If the writes of a request do not fit in memory, the request is split
 * across several backend transactions, called parts. Readers see none of the parts until the last part is committed. If
 * the member crashes before that, the committed parts are rolled back (see {@link UnfinishedRevision}).
 *
 * <p>Splitting imposes two rules on callers. First, no cursor may be open while a key is changed, because the change
 * can replace the transaction that {@link #tables} returns. Second, a request may write to other tables only after its
 * last change to a key, because only changes to keys can be rolled back.
 */
public final class StoreTxn extends StoreView {
    /** The maximum number of bytes that a deletion reads at a time. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final Store store;
    private final KnownBlocks blocks;
    private final int partBytes;
    private final int chunkBytes;
    private final Listener listener;

    private WriteTxn txn;
    private BlockCounts counts;
    private final KeyRows rows;
    private final HistoryWriter history;

    /** The revisions of the requests that have ended but are not committed yet. */
    private List<RevisionEvents> revisions = new ArrayList<>();

    private long current;
    private long compacted;
    private long appliedIndex;

    /** The number of bytes that ended but uncommitted requests have added to the store's size. */
    private long addedBytes;

    /** The heap size of the uncommitted writes of the ended requests. */
    private long batchBytes;

    /** The events of the current request. Empty once the request has been partly committed. */
    private List<Event> events = new ArrayList<>();

    private int changes;
    private boolean isLarge;
    private boolean isBumped;

    /** The change in the store's size from the committed parts of the current request. */
    private long requestAddedBytes;

    /** The heap size of the uncommitted writes of the current request. */
    private long requestBytes;

    /** The key that was read or written last. A transaction that compares a key tends to put it next. */
    private byte @Nullable [] lastKey;

    private byte @Nullable [] lastHead;

    /** Notified when a request is too large for memory, and the first part of its writes has been committed. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Reports that the first part of a large request has been committed, together with any earlier requests of the
         * batch. Called on the apply thread. Must not write to the store.
         *
         * @param revisions the revisions of those earlier requests
         * @param appliedIndex the last log entry before the large request
         */
        void firstPartCommitted(List<RevisionEvents> revisions, long appliedIndex);
    }

    StoreTxn(Store store, WriteTxn txn, KnownBlocks blocks, HistoryWriter history, int partBytes, Listener listener) {
        super(txn, store.revision(), store.compacted(), false, history.generations());
        this.history = history;
        this.store = store;
        this.blocks = blocks;
        this.partBytes = partBytes;
        this.chunkBytes = store.tuning().chunkBytes(CHUNK_BYTES);
        this.listener = listener;
        this.txn = txn;
        this.counts = new BlockCounts(txn, BlockCounts.maxKeys(store.tuning()), blocks);
        this.rows = new KeyRows(txn, counts, store.usage().prefixes(), store.records(), history);
        this.current = store.revision();
        this.compacted = store.compacted();
    }

    /**
     * Returns the revision reached by the requests that have ended, plus 1 if the current request has changed a key.
     */
    @Override
    public long revision() {
        return changes == 0 ? current : current + 1;
    }

    @Override
    public long compacted() {
        return compacted;
    }

    @Override
    public Tuning tuning() {
        return store.tuning();
    }

    @Override
    Generations generations() {
        return history.generations();
    }

    @Override
    public WriteTxn backend() {
        return txn;
    }

    /**
     * Returns the backend's transaction, for access to the tables that do not store keys. The transaction is valid
     * until a key is next changed.
     */
    public WriteTxn tables() {
        return txn;
    }

    /**
     * Sets a key.
     *
     * @param source holds the value
     * @return the previous version, or null
     */
    public byte @Nullable [] put(byte[] key, byte[] source, int valueFrom, int valueLength, long lease) {
        commitPartIfFull();
        byte[] before = headArray(key);
        long nextRevision = current + 1;
        KvRecord previous = rows.change(nextRevision, changes, key, before);
        long created = previous == null ? nextRevision : previous.createRevision();
        long version = previous == null ? 1 : previous.version() + 1;
        byte[] record = KvRecord.encode(key, created, nextRevision, version, source, valueFrom, valueLength, lease);
        rows.set(record, version, lease);
        store.index().add(txn, key, nextRevision, record);
        remember(key, record);
        add(new Event(false, key, record, before), record.length + (before == null ? 0 : before.length));
        return before;
    }

    /**
     * Deletes a key.
     *
     * @return the previous version, or null if the key did not exist
     */
    public byte @Nullable [] delete(byte[] key) {
        byte[] before = headArray(key);
        if (before != null) {
            delete(key, before);
        }
        return before;
    }

    private void delete(byte[] key, byte[] before) {
        commitPartIfFull();
        long nextRevision = current + 1;
        KvRecord previous = rows.change(nextRevision, changes, key, before);
        if (previous != null) {
            store.deletionListener().deleted(key, nextRevision, previous.createRevision(), previous.lease());
        }
        // Watchers get the version from before the revision.
        byte[] beforeRevision = previous != null && previous.modRevision() == nextRevision ? replaced(key) : before;
        rows.delete();
        store.index().add(txn, key, nextRevision, Keys.EMPTY);
        remember(key, null);
        add(new Event(true, key, KvRecord.encodeTombstone(key, nextRevision), beforeRevision), before.length);
    }

    /**
     * Deletes the keys of a range in ascending order.
     *
     * @param deleted receives the previous version of each key
     * @return the number of deleted keys
     */
    public long delete(KeyRange range, Consumer<byte[]> deleted) {
        if (range.single()) {
            byte[] before = delete(range.from());
            if (before == null) {
                return 0;
            }
            deleted.accept(before);
            return 1;
        }
        long count = 0;
        List<byte[]> records = new ArrayList<>();
        byte[] from = range.from();
        boolean more = true;
        while (more) {
            more = readChunk(new KeyRange(from, range.to(), false), records);
            for (byte[] record : records) {
                from = KvRecord.keyOf(ByteBuffer.wrap(record));
                delete(from, record);
                deleted.accept(record);
            }
            count += records.size();
            records.clear();
        }
        return count;
    }

    /** Copies the first records of a range, and returns true if more may follow. */
    private boolean readChunk(KeyRange range, List<byte[]> records) {
        try (KeyScan scan = scan(range, revision())) {
            for (long bytes = 0; bytes < chunkBytes; bytes += records.getLast().length) {
                if (!scan.next()) {
                    return false;
                }
                records.add(Keys.copy(scan.record()));
            }
            return true;
        }
    }

    /** Deletes the keys that are attached to a lease, in ascending order. */
    public void deleteKeysOf(long lease) {
        List<byte[]> keys = LeaseKeys.chunk(txn, lease, Keys.EMPTY, chunkBytes);
        while (!keys.isEmpty()) {
            keys.forEach(this::delete);
            keys = LeaseKeys.chunk(txn, lease, Keys.after(keys.getLast()), chunkBytes);
        }
    }

    /** Visits the keys that are attached to a lease, in ascending order. The visitor must not write. */
    public void forEachKeyOf(long lease, Consumer<byte[]> visitor) {
        LeaseKeys.forEach(txn, lease, key -> {
            store.progressed();
            visitor.accept(key);
            return true;
        });
    }

    @Override
    public @Nullable ByteBuffer head(byte[] key) {
        byte[] found = headArray(key);
        return found == null ? null : ByteBuffer.wrap(found);
    }

    private byte @Nullable [] headArray(byte[] key) {
        if (!Arrays.equals(key, lastKey)) {
            remember(key, store.records().get(txn, key));
        }
        return lastHead;
    }

    private void remember(byte[] key, byte @Nullable [] head) {
        lastKey = key;
        lastHead = head;
    }

    /** Returns the version that a key had before the current request put it, or null. */
    private byte @Nullable [] replaced(byte[] key) {
        long previous =
                Objects.requireNonNull(LogRow.find(txn, current + 1, key)).previous();
        return previous == 0 ? null : history().get(key, previous, current + 1);
    }

    private void add(Event event, int recordBytes) {
        requestBytes += KeyRows.heapBytes(event.key(), recordBytes);
        changes++;
        store.removals().changed();
        if (!isLarge) {
            events.add(event);
        }
    }

    private void commitPartIfFull() {
        if (requestBytes <= partBytes) {
            return;
        }
        boolean isFirstPart = !isLarge;
        if (isFirstPart) {
            isLarge = true;
            events = new ArrayList<>();
            UnfinishedRevision.mark(txn);
        }
        requestAddedBytes += rows.takeAddedBytes();
        requestBytes = 0;
        batchBytes = 0;
        long index = Math.max(appliedIndex, store.backend().appliedIndex());
        List<RevisionEvents> earlier = store.commitPart(this, index);
        txn = store.backend().begin();
        counts = new BlockCounts(txn, BlockCounts.maxKeys(store.tuning()), blocks);
        rows.continueIn(txn, counts);
        if (isFirstPart) {
            listener.firstPartCommitted(earlier, index);
        }
    }

    /**
     * Compacts the history up to a revision. The compactor removes the old versions later.
     *
     * @throws RequestException if the revision is already compacted or is in the future
     */
    public void compact(long upTo) {
        if (upTo <= compacted) {
            throw new RequestException(EtcdError.COMPACTED);
        }
        if (upTo > revision()) {
            throw new RequestException(EtcdError.FUTURE_REV);
        }
        StoreMeta.COMPACTED.write(txn, upTo);
        compacted = upTo;
    }

    /** Raises the revision, and marks all history as compacted. The batch is then full. */
    public void bump(long revision) {
        current = revision;
        compact(revision);
        RevisionBump.write(txn, revision);
        isBumped = true;
    }

    /** Returns true if the batch ends with a {@link #bump}. */
    public boolean isBumped() {
        return isBumped;
    }

    /**
     * Lets the compaction that was just {@linkplain #compact applied} remove {@link Orphans}. All members must do so at
     * the same log entry.
     */
    public void allowOrphanRemoval() {
        Orphans.allowRemoval(txn, current, compacted);
    }

    /**
     * Plans the {@link Generations} until the next compaction, after one was {@linkplain #compact applied}. A store
     * with {@link Orphans} gets none, because dropping the generation of a deletion would expose them.
     *
     * @param isAllowed whether all members can read a snapshot with generations
     */
    public void planGenerations(boolean isAllowed) {
        history.plan(current, compacted, isAllowed && Orphans.areAbsent(txn));
    }

    /** Records the term of the last applied entry. */
    public void term(long term) {
        StoreMeta.TERM.write(txn, term);
    }

    /** Ends a request. Its changes, if there are any, become one revision. */
    public void endRequest() {
        if (changes == 0) {
            return;
        }
        current++;
        if (isLarge) {
            UnfinishedRevision.unmark(txn);
        }
        rows.markFormat();
        history.endRevision(txn, current);
        revisions.add(isLarge ? RevisionEvents.large(current) : new RevisionEvents(current, events));
        addedBytes += requestAddedBytes + rows.takeAddedBytes();
        // After a large request, mark the batch as full, so that the batch is committed right away. Committing soon
        // matters because readers take a slower path until the last part of the request is committed.
        batchBytes += isLarge ? partBytes + 1L : requestBytes;
        events = new ArrayList<>();
        changes = 0;
        isLarge = false;
        requestAddedBytes = 0;
        requestBytes = 0;
    }

    /** Records that the ended requests include all log entries up to an index. */
    public void applied(long index) {
        appliedIndex = index;
    }

    /** Counts a write through {@link #tables} toward the size of the batch. */
    public void wrote(int bytes) {
        batchBytes += bytes;
    }

    /**
     * Returns true if the batch should be committed before the next request, to bound its memory.
     *
     * @param otherBytes the heap that the caller holds until the commit
     */
    public boolean isFull(long otherBytes) {
        return isBumped || batchBytes + otherBytes > partBytes;
    }

    /** Returns a scan that counts as {@linkplain Store#progress progress}, because a scan can take a long time. */
    @Override
    public KeyScan scan(KeyRange range, long atRevision, boolean descending, boolean once) {
        KeyScan scan = super.scan(range, atRevision, descending, once);
        return new KeyScan() {
            @Override
            public boolean next() {
                store.progressed();
                return scan.next();
            }

            @Override
            public ByteBuffer record() {
                return scan.record();
            }

            @Override
            public void close() {
                scan.close();
            }
        };
    }

    @Override
    public long count(KeyRange range, long atRevision) {
        store.progressed();
        counts.flush();
        return super.count(range, atRevision);
    }

    /** Returns the revision of the ended requests. */
    long endedRevision() {
        return current;
    }

    /** Prepares a commit. Writes the deferred rows, and returns the revisions of the requests that have ended. */
    List<RevisionEvents> finish() {
        counts.flush();
        counts.close();
        List<RevisionEvents> ended = revisions;
        revisions = new ArrayList<>();
        return ended;
    }

    /**
     * Returns the number of bytes that ended requests have added to the store's {@linkplain StoreSize size}, and resets
     * that number.
     */
    long takeAddedBytes() {
        long added = addedBytes;
        addedBytes = 0;
        return added;
    }
}
