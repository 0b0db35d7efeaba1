package dev.quoin.core.snapshot;

import dev.quoin.api.storage.StorageBackend;
import dev.quoin.api.storage.Table;
import dev.quoin.api.storage.WriteTxn;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows to an empty backend, in transactions of a few megabytes. The last transaction carries the applied index.
 * Used by one thread.
 */
final class BulkRowWriter {
    private static final int BATCH_BYTES = 4 << 20;

    private final StorageBackend fresh;
    private @Nullable WriteTxn txn;
    private int batchBytes;

    BulkRowWriter(StorageBackend fresh) {
        this.fresh = fresh;
    }

    void put(Table table, byte[] key, byte[] value) {
        WriteTxn batch = txn;
        if (batch == null) {
            batch = fresh.begin();
            txn = batch;
        }
        batch.put(table, key, value);
        batchBytes += key.length + value.length;
        if (batchBytes > BATCH_BYTES) {
            endBatch(0);
            // On a full volume, a commit blocks indefinitely but a sync fails. Sync when space is low, to fail instead
            // of hanging.
            if (fresh.room() < 2L * BATCH_BYTES) {
                fresh.sync();
            }
        }
    }

    /** Makes all rows durable. */
    void end(long appliedIndex) {
        endBatch(appliedIndex);
        fresh.sync();
    }

    private void endBatch(long appliedIndex) {
        WriteTxn batch = txn == null ? fresh.begin() : txn;
        try (batch) {
            batch.commit(appliedIndex);
        }
        txn = null;
        batchBytes = 0;
    }

    /** Discards the uncommitted rows. */
    void abort() {
        if (txn != null) {
            txn.close();
            txn = null;
        }
    }
}
