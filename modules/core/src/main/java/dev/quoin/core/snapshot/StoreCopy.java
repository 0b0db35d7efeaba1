package dev.quoin.core.snapshot;

import dev.quoin.api.consensus.Membership;
import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;

/** Copies a backend into another of any type, by streaming a snapshot within the process. */
public final class StoreCopy {
    private static final int PART_BYTES = 1 << 20;

    private StoreCopy() {}

    /**
     * Copies a backend by streaming it as a snapshot. Verifies the row count and checksum of that stream.
     *
     * @param to an empty backend
     * @param progress receives the number of bytes copied so far
     * @return the number of rows
     * @throws IOException if the verification fails
     */
    public static long copy(StorageBackend from, StorageBackend to, LongConsumer progress) throws IOException {
        long index = from.appliedIndex();
        BulkRowWriter fresh = new BulkRowWriter(to);
        RowReader reader = new RowReader(fresh::put);
        try (OutgoingSnapshot rows =
                new OutgoingSnapshot(new SnapshotMeta(index, 0, Membership.empty()), from.openView())) {
            ByteBuffer part = ByteBuffer.allocate(PART_BYTES);
            long bytes = 0;
            while (rows.read(part) >= 0) {
                bytes += part.position();
                progress.accept(bytes);
                reader.take(part.flip());
                part.clear();
            }
            reader.requireDone();
            fresh.end(index);
        } catch (IOException | RuntimeException e) {
            fresh.abort();
            throw e;
        }
        return reader.count();
    }
}
