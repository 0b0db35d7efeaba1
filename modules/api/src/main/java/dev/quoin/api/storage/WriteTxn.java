package dev.quoin.api.storage;

import org.jspecify.annotations.Nullable;

/**
 * The write transaction. It is also a {@link ReadView}, whose lookups and cursors see the committed state plus the
 * transaction's own writes. On commit, all of the writes become visible to new views atomically, in all tables.
 *
 * <p>A cursor sees the writes that were made before the cursor was opened. It may or may not see later writes, but it
 * must stay usable after them. For example, the caller may delete the cursor's current record and then move the cursor.
 *
 * <p>Thread: one thread uses a transaction.
 *
 * <p>Memory: an engine may keep the arrays passed to it, so they must not be modified after the call. The caller may
 * still read them.
 */
public interface WriteTxn extends ReadView {
    /**
     * Sets the value of a key.
     *
     * <p>Blocks: no.
     *
     * @param key 1 to 65,535 bytes
     * @param value any length up to 1 GiB; an empty value is allowed
     * @throws IllegalArgumentException for a key of another length, or a table that does not belong to this store
     */
    void put(Table table, byte[] key, byte[] value);

    /**
     * Removes a key. Has no effect if the key is absent.
     *
     * <p>Blocks: no.
     *
     * @throws IllegalArgumentException for a table that does not belong to this store
     */
    void delete(Table table, byte[] key);

    /**
     * Discards the keys from {@code from} (inclusive) to {@code to} (exclusive). The caller never writes to this range
     * again, and reads it only through views from before the commit. In this transaction and in later views, any of its
     * records may remain, until {@link StorageBackend#reclaim} removes them.
     *
     * <p>The default deletes the records one by one. An engine that can drop a range at once SHOULD override it.
     *
     * <p>Blocks: may read from the disk.
     *
     * @param maxRecords the number of records that the call may handle one by one; at least 1
     * @return null if the whole range is discarded. Otherwise the caller continues from the returned key, usually in
     *     another transaction.
     * @throws IllegalArgumentException for a table that does not belong to this store
     */
    default byte @Nullable [] discard(Table table, byte[] from, byte[] to, int maxRecords) {
        // The transaction keeps each deleted key in memory.
        int bytesLeft = 256 << 10;
        int recordsLeft = maxRecords;
        try (Cursor records = sweep(table, from, to)) {
            for (boolean on = records.first(); on; on = records.next()) {
                byte[] key = new byte[records.key().remaining()];
                records.key().get(0, key);
                if (recordsLeft-- <= 0 || bytesLeft <= 0) {
                    return key;
                }
                bytesLeft -= key.length;
                delete(table, key);
            }
        }
        return null;
    }

    /**
     * Atomically makes the writes and {@code appliedIndex} visible, and ends the transaction. A commit without writes
     * is allowed.
     *
     * <p>Blocks: usually briefly. If the memory for unsynced commits is full, the call may wait for a sync.
     *
     * <p>Durability: none on return; {@link StorageBackend#sync} makes commits durable.
     *
     * @param appliedIndex the index of the last applied log entry, counting the entries that this transaction applies.
     *     It must not be less than the index of the previous commit.
     * @throws IllegalArgumentException if the index is less than that of the previous commit; the call then has no
     *     effect and the transaction is still open
     * @throws StorageException if the engine fails; the caller must close the store
     */
    void commit(long appliedIndex);

    /** Closes the transaction, discarding its writes unless it was committed. Further calls have no effect. */
    @Override
    void close();
}
