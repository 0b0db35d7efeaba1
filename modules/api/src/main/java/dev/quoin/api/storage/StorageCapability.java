package dev.quoin.api.storage;

/** An optional feature of a storage engine. */
public enum StorageCapability {
    /** {@link StorageBackend#checkpoint} copies the store into a new directory. */
    CHECKPOINT,
    /** {@link StorageBackend#reclaim} returns space to the file system while reads and writes continue. */
    RECLAIM,
    /** {@link StorageBackend#fileTransfer} copies the store to another member as files. */
    FILE_TRANSFER,
    /** {@link StorageBackend#bulkLoad} fills a new store with sorted records. */
    BULK_LOAD
}
