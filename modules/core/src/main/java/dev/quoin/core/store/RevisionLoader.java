package dev.quoin.core.store;

import dev.quoin.api.storage.Cursor;
import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.core.wire.WireException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Loads imported versions into an empty store in revision order, in transactions of a few megabytes. Versions keep
 * their revisions and leases. For each version, the loader looks up the key's previous version in the data that it has
 * loaded so far. Used by one thread.
 */
public final class RevisionLoader implements VersionSink, AutoCloseable {
    private static final int BATCH_BYTES = 4 << 20;

    private final StorageBackend backend;
    private long size;
    private final KvRecord after = new KvRecord();
    private WriteTxn txn;
    private final KnownBlocks blocks = new KnownBlocks(Tuning.DEFAULT.knownBlocks());
    private BlockCounts counts;
    private final KeyRows keys;
    private int batchBytes;
    private long revision = Store.FIRST_REVISION;

    /** Starts loading into a backend, to which a {@link SortingLoader} has written {@code size} bytes. */
    public RevisionLoader(StorageBackend backend, long size) {
        this.size = size;
        this.backend = backend;
        this.txn = backend.begin();
        this.counts = new BlockCounts(txn, BlockCounts.MAX_KEYS, blocks);
        this.keys = new KeyRows(txn, counts, new TrackedPrefixes(), RecordCache.disabled(), new HistoryWriter(0));
        StoreMeta.FORMAT.write(txn, StoreFormat.BASE);
        StoreMeta.COUNTS_VERIFIED.write(txn, 1);
        Orphans.markAbsent(txn);
    }

    /**
     * Returns the open transaction, for writing a row to another table. Call this method again for each row, because it
     * may commit the transaction and begin a new one.
     */
    public WriteTxn rows(int bytes) {
        grow(bytes);
        return txn;
    }

    @Override
    public void set(long main, int sub, ByteBuffer record) {
        byte[] version = canonical(main, record, after);
        byte[] key = after.key();
        grow(version.length + key.length);
        KvRecord before = keys.change(main, sub, key, txn.getArray(Tables.HEAD, key));
        if (before != null && before.modRevision() >= main) {
            throw notEarlier(before, main);
        }
        keys.set(version, after.version(), after.lease());
        revision = main;
    }

    /** Validates an imported record, parses it into {@code after}, and returns it in the stored encoding. */
    static byte[] canonical(long main, ByteBuffer record, KvRecord after) {
        if (KvRecord.keyOf(record).length == 0) {
            throw new IllegalArgumentException("the KeyValue has an empty key, expected one or more bytes");
        }
        try {
            after.read(record);
        } catch (IllegalStateException | IndexOutOfBoundsException | WireException e) {
            throw new IllegalArgumentException("the value is not a KeyValue: " + e.getMessage(), e);
        }
        if (after.lacksValue()) {
            throw new IllegalArgumentException("the value is not a KeyValue: it has an unknown field");
        }
        if (after.modRevision() != main) {
            throw new IllegalArgumentException(
                    "the KeyValue has revision " + after.modRevision() + ", expected " + main);
        }
        byte[] value = after.value();
        return KvRecord.encode(
                after.key(), after.createRevision(), main, after.version(), value, 0, value.length, after.lease());
    }

    private static IllegalArgumentException notEarlier(KvRecord before, long main) {
        return new IllegalArgumentException("revision " + main + " sets a key that was set at " + before.modRevision()
                + ", expected an earlier one");
    }

    /** Advances to a revision that changed no key. */
    public void pass(long main) {
        revision = main;
    }

    @Override
    public void delete(long main, int sub, byte[] key) {
        grow(key.length);
        KvRecord before = keys.change(main, sub, key, txn.getArray(Tables.HEAD, key));
        // A revision may set a key and then delete it.
        if (before != null && before.modRevision() > main) {
            throw notEarlier(before, main);
        }
        keys.delete();
        revision = main;
    }

    private void grow(int bytes) {
        batchBytes += bytes;
        if (batchBytes > BATCH_BYTES) {
            size += keys.takeAddedBytes();
            commit(0);
            txn = backend.begin();
            counts = new BlockCounts(txn, BlockCounts.MAX_KEYS, blocks);
            keys.continueIn(txn, counts);
            batchBytes = 0;
        }
    }

    private void commit(long appliedIndex) {
        counts.flush();
        counts.close();
        txn.commit(appliedIndex);
        txn.close();
    }

    /** Returns the revision of the last change, or 1 if there was none. */
    public long revision() {
        return revision;
    }

    /**
     * The final state of a loaded store.
     *
     * @param revision the current revision; not less than that of the last change
     * @param compacted the compacted revision, or null if there is none
     * @param compactedDone the revision of the last finished compaction, or null if there is none
     * @param index the index of the last applied entry
     * @param term the term of that entry
     */
    public record End(
            long revision,
            @Nullable Long compacted,
            @Nullable Long compactedDone,
            long index,
            long term) {}

    /** Writes the final state, and syncs all loaded data to disk. */
    public void finish(End end) {
        long bytes = size + keys.takeAddedBytes();
        long done = end.compactedDone() == null ? -1 : completeUpTo(end.compactedDone());
        keys.markFormat();
        StoreMeta.REVISION.write(txn, end.revision(), bytes, done);
        StoreMeta.TERM.write(txn, end.term());
        if (end.compacted() != null) {
            StoreMeta.COMPACTED.write(txn, end.compacted());
        }
        if (end.compactedDone() != null) {
            StoreMeta.COMPACTED_DONE.write(txn, done);
        }
        commit(end.index());
        backend.sync();
    }

    /**
     * Returns the revision up to which a compaction that claims to be finished has left no superseded version. A
     * snapshot of a store with {@link Orphans} has such versions, which the member then compacts again.
     */
    private long completeUpTo(long claimed) {
        try (Cursor rows = txn.cursor(Tables.LOG, null, LogRow.lowerBound(Math.max(0, claimed) + 1))) {
            for (boolean on = rows.first(); on; on = rows.next()) {
                LogRow row = LogRow.read(rows.key(), rows.value());
                if (row.previous() != 0) {
                    return row.revision() - 1;
                }
            }
        }
        return claimed;
    }

    @Override
    public void close() {
        txn.close();
    }
}
