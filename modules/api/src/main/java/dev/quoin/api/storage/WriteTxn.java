package dev.quoin.api.storage;

/**
 * The write transaction. As a {@link ReadView} it shows the committed state overlaid with its own writes, by key and by
 * cursor. On commit, all its writes become visible to new views atomically, in all tables.
 *
 * <p>A cursor shows the writes that were made before it was opened. It may or may not show later ones, but it must stay
 * usable: deleting the record under a cursor and moving on is allowed.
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
     * Makes the writes visible together with the index, and ends the transaction. A commit without writes is allowed.
     *
     * <p>Blocks: usually briefly. It may wait for a sync when memory for unsynced commits is full.
     *
     * <p>Durability: none on return; {@link StorageBackend#sync} makes commits durable.
     *
     * @param appliedIndex the index of the log entry up to which this transaction holds all effects; at least that of
     *     the commit before
     * @throws IllegalArgumentException for a smaller index; the call then has no effect and the transaction is still
     *     open
     * @throws StorageException when the engine fails; the caller must close the store
     */
    void commit(long appliedIndex);

    /** Closes the transaction, discarding its writes unless it was committed. Further calls have no effect. */
    @Override
    void close();
}
