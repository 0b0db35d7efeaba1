package dev.quoin.core.rpc;

import dev.quoin.api.transport.Call;
import dev.quoin.core.etcdformat.Backup;
import dev.quoin.core.read.PacedStream;
import dev.quoin.core.store.Store;
import dev.quoin.core.wire.Wire;
import dev.quoin.protocol.rpc.SnapshotResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response stream of {@code Maintenance.Snapshot}. As in etcd, the last chunk is the checksum. The scan before the
 * first chunk runs in steps, so that other reads can use the thread in between.
 */
final class SnapshotChunks implements PacedStream.ChunkSource {

    /** The number of chunks sent before the thread yields to other tasks. */
    private static final int BURST = 32;

    private final Call call;
    private final Store store;
    private final Runnable check;
    private final Runnable sentAll;
    private byte[] version = {};
    private @Nullable Backup backup;
    private long sentBytes;

    /**
     * Creates the stream.
     *
     * @param check checks the permissions again, which may have changed while the download waited
     * @param sentAll runs after the last chunk has been sent
     */
    SnapshotChunks(Call call, Store store, Runnable check, Runnable sentAll) {
        this.check = check;
        this.call = call;
        this.sentAll = sentAll;
        this.store = store;
    }

    @Override
    public boolean send(int chunkBytes) {
        Backup source = begun();
        if (!source.prepare()) {
            return false;
        }
        for (int sent = 0; sent < BURST && call.isReady(); sent++) {
            ByteBuffer chunk = source.next();
            if (chunk == null) {
                sentAll.run();
                return true;
            }
            sentBytes += chunk.remaining();
            // The count of remaining bytes excludes the checksum. The count is therefore 0 in both the last database
            // chunk and the checksum chunk.
            send(chunk, Math.max(0, source.size() - sentBytes - Backup.TRAILER));
        }
        return false;
    }

    private Backup begun() {
        Backup known = backup;
        if (known == null) {
            known = Backup.of(store);
            backup = known;
            check.run();
            version = known.version().getBytes(StandardCharsets.US_ASCII);
        }
        return known;
    }

    private void send(ByteBuffer chunk, long remaining) {
        ByteBuffer head = call.allocate(Wire.varintFieldSize(SnapshotResponse.REMAINING_BYTES_FIELD_NUMBER, remaining)
                + Wire.lengthFieldSize(SnapshotResponse.BLOB_FIELD_NUMBER, chunk.remaining())
                - chunk.remaining());
        if (remaining > 0) {
            Wire.putVarint(head, Wire.tag(SnapshotResponse.REMAINING_BYTES_FIELD_NUMBER, Wire.VARINT));
            Wire.putVarint(head, remaining);
        }
        Wire.putVarint(head, Wire.tag(SnapshotResponse.BLOB_FIELD_NUMBER, Wire.LENGTH));
        Wire.putVarint(head, chunk.remaining());
        ByteBuffer tail = call.allocate(
                version.length == 0 ? 0 : Wire.lengthFieldSize(SnapshotResponse.VERSION_FIELD_NUMBER, version.length));
        if (version.length > 0) {
            Wire.putVarint(tail, Wire.tag(SnapshotResponse.VERSION_FIELD_NUMBER, Wire.LENGTH));
            Wire.putVarint(tail, version.length);
            tail.put(version);
        }
        call.send(version.length == 0 ? List.of(head.flip(), chunk) : List.of(head.flip(), chunk, tail.flip()));
    }

    /** Returns false, because the permits bound the open downloads, and one that gets no view would fail. */
    @Override
    public boolean mayPause() {
        return false;
    }

    @Override
    public void close() {
        if (backup != null) {
            backup.close();
        }
    }
}
