package dev.quoin.core.store;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.WriteTxn;
import dev.quoin.core.tuning.Tuning;
import dev.quoin.core.wire.WireException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Fills an empty store with versions that were made elsewhere, in the order of revisions, in transactions of some
 * megabytes. The versions keep their revisions and leases; what each one superseded is found in what was filled in
 * before. Used by one thread.
 */
public final class RevisionLoader implements AutoCloseable {
    private static final int BATCH_BYTES = 4 << 20;

    private final StorageBackend backend;
    private long size;
    private final KvRecord after = new KvRecord();
    private WriteTxn txn;
    private final KnownBlocks blocks = new KnownBlocks(Tuning.USUAL.knownBlocks());
    private BlockCounts counts;
    private KeyRows keys;
    private int batchBytes;
    private long revision = Store.FIRST_REVISION;

    /** Begins to fill a backend. */
    public RevisionLoader(StorageBackend backend) {
        this.backend = backend;
        this.txn = backend.begin();
        this.counts = new BlockCounts(txn, BlockCounts.MAX_KEYS, blocks);
        this.keys = new KeyRows(txn, counts);
        StoreMeta.FORMAT.write(txn, Store.FORMAT);
        StoreMeta.COUNTS_VERIFIED.write(txn, 1);
    }

    /** The transaction under way, for rows of other tables; to be asked for again for each row. */
    public WriteTxn rows(int bytes) {
        grow(bytes);
        return txn;
    }

    /**
     * Adds a version.
     *
     * @param sub the position of the change within its revision
     * @throws IllegalArgumentException when the record is none, or is not of this revision
     */
    public void set(long main, int sub, ByteBuffer record) {
        read(main, record);
        byte[] key = after.key();
        grow(record.remaining() + key.length);
        byte[] value = after.value();
        byte[] version = KvRecord.encode(
                key, after.createRevision(), main, after.version(), value, 0, value.length, after.lease());
        KvRecord before = keys.change(main, sub, key, txn.getArray(Tables.HEAD, key));
        if (before != null && before.modRevision() >= main) {
            throw notEarlier(before, main);
        }
        keys.set(version, after.version(), after.lease());
        revision = main;
    }

    private void read(long main, ByteBuffer record) {
        if (KvRecord.keyOf(record).length == 0) {
            throw new IllegalArgumentException("the KeyValue has an empty key, expected one or more bytes");
        }
        try {
            after.read(record);
        } catch (IllegalStateException | IndexOutOfBoundsException | WireException e) {
            throw new IllegalArgumentException("the value is no KeyValue: " + e.getMessage(), e);
        }
        if (after.modRevision() != main) {
            throw new IllegalArgumentException(
                    "the KeyValue is of revision " + after.modRevision() + ", expected " + main);
        }
    }

    private static IllegalArgumentException notEarlier(KvRecord before, long main) {
        return new IllegalArgumentException("revision " + main + " sets a key that was set at " + before.modRevision()
                + ", expected an earlier one");
    }

    /** Goes on to a revision that has changed no key. */
    public void pass(long main) {
        revision = main;
    }

    /** Adds a deletion. */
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
            keys = new KeyRows(txn, counts);
            batchBytes = 0;
        }
    }

    private void commit(long appliedIndex) {
        counts.flush();
        counts.close();
        txn.commit(appliedIndex);
        txn.close();
    }

    /** The revision of the last change, 1 before there was one. */
    public long revision() {
        return revision;
    }

    /**
     * Where a store that was filled stands.
     *
     * @param revision the present revision; not less than that of the last change
     * @param compacted the revision up to which history was given up, null for none
     * @param compactedDone the revision up to which that was removed, null for none
     * @param index of the last applied entry
     * @param term of that entry
     */
    public record End(
            long revision,
            @Nullable Long compacted,
            @Nullable Long compactedDone,
            long index,
            long term) {}

    /** Writes where the store stands, and makes all of it durable. */
    public void finish(End end) {
        long bytes = size + keys.takeAddedBytes();
        StoreMeta.REVISION.write(txn, end.revision(), bytes, end.compactedDone() == null ? -1 : end.compactedDone());
        StoreMeta.TERM.write(txn, end.term());
        if (end.compacted() != null) {
            StoreMeta.COMPACTED.write(txn, end.compacted());
        }
        if (end.compactedDone() != null) {
            StoreMeta.COMPACTED_DONE.write(txn, end.compactedDone());
        }
        commit(end.index());
        backend.sync();
    }

    @Override
    public void close() {
        txn.close();
    }
}
