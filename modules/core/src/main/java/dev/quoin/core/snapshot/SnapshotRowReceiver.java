package dev.quoin.core.snapshot;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.storage.StorageBackend;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives a snapshot from a Quoin member, and writes its rows to the new backend as they arrive. */
final class SnapshotRowReceiver implements StateReceiver {
    private final SnapshotMeta meta;
    private final BulkRowWriter fresh;
    private final RowReader reader;

    SnapshotRowReceiver(SnapshotMeta meta, StorageBackend backend) {
        this.meta = meta;
        this.fresh = new BulkRowWriter(backend);
        this.reader = new RowReader(fresh::put);
    }

    @Override
    public void take(ByteBuffer part) throws IOException {
        reader.take(part);
    }

    @Override
    public void end() throws IOException {
        reader.requireDone();
        fresh.end(meta.index());
    }

    @Override
    public void abort() {
        fresh.abort();
    }
}
