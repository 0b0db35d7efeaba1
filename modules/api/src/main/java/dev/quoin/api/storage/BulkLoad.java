package dev.quoin.api.storage;

import java.util.function.BiConsumer;

/**
 * Fills the tables of a new store with sorted records, without the cost of transactions. Memory use MUST NOT grow with
 * the amount of data.
 *
 * <p>Thread: one thread uses the load and its sorters. It opens no transaction until it has closed the load, and closes
 * the load before the store. Every method may block.
 *
 * <p>Memory: an engine may keep the arrays passed to it, so they must not be modified after the call.
 *
 * <p>Errors: failures are reported as {@link StorageException}. After a failure before {@link #finish}, such as a lack
 * of scratch space, the caller may close the load and use transactions instead.
 */
public interface BulkLoad extends AutoCloseable {
    /**
     * Creates a sorter in the store's directory. The engine provides it, because it can compress the scratch files.
     * Three sorters may be open, but records are added to one at a time.
     */
    Sorter newSorter();

    /**
     * Adds a record, with the limits of {@link WriteTxn#put}. Calls for different tables may alternate.
     *
     * @throws IllegalArgumentException if the key is not greater than the previous key of the table
     */
    void append(Table table, byte[] key, byte[] value);

    /**
     * Makes the records visible. They are durable after the next sync. The applied index does not change. This method
     * need not be atomic: if it fails or the process crashes, the caller deletes the store.
     */
    void finish();

    /** Removes the scratch files. Unless {@link #finish} was called, the tables MUST still be empty. */
    @Override
    void close();

    /** Sorts records by their keys. They do not become part of the store. */
    interface Sorter extends AutoCloseable {
        /** Adds a record. Keys are distinct, and have 1 byte to 128 KiB. */
        void add(byte[] key, byte[] value);

        /** Visits the keys and values in ascending order. Called once, after the last {@link #add}. */
        void drain(BiConsumer<byte[], byte[]> visitor);

        /** Removes the scratch files. Called before the load is finished or closed. */
        @Override
        void close();
    }
}
