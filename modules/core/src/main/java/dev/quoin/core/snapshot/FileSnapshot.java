package dev.quoin.core.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quoin.api.consensus.SnapshotMeta;
import dev.quoin.api.consensus.SnapshotSource;
import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.storage.FileTransfer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A snapshot that yields rows, unless its receiver has accepted the store's files. Used by one thread at a time. */
public final class FileSnapshot implements SnapshotSource {
    private final OutgoingSnapshot rows;
    private final String format;
    private final Consumer<FileTransfer.Export> release;
    private FileTransfer.@Nullable Export export;
    private @Nullable FileStream files;
    private @Nullable ByteBuffer frame;

    FileSnapshot(
            OutgoingSnapshot rows, FileTransfer.Export export, String format, Consumer<FileTransfer.Export> release) {
        this.rows = rows;
        this.export = export;
        this.format = format;
        this.release = release;
    }

    /**
     * Offers the files to a member, before the first read.
     *
     * @param rpc calls the member's {@link FileTransfers#OFFER}
     * @param send runs on a transport thread, whatever the outcome
     */
    public void offer(BiConsumer<byte[], Completion<byte[]>> rpc, Runnable send) {
        byte[] offer = format.getBytes(UTF_8);
        rpc.accept(offer, new Completion<>() {
            @Override
            public void done(byte[] response) {
                if (export != null && Arrays.equals(response, offer)) {
                    files = new FileStream(export, format);
                }
                send.run();
            }

            @Override
            public void failed(ClusterException cause) {
                // Earlier releases do not know the RPC.
                send.run();
            }
        });
    }

    @Override
    public SnapshotMeta meta() {
        return rows.meta();
    }

    @Override
    public SnapshotSource forEtcd() {
        releaseFiles();
        return rows.forEtcd();
    }

    @Override
    public int read(ByteBuffer target) {
        FileStream stream = files;
        if (stream == null) {
            releaseFiles();
            return rows.read(target);
        }
        rows.close();
        int before = target.position();
        while (target.hasRemaining()) {
            ByteBuffer next = frame == null || !frame.hasRemaining() ? stream.next() : frame;
            frame = next;
            if (next == null) {
                return target.position() == before ? -1 : target.position() - before;
            }
            int length = Math.min(target.remaining(), next.remaining());
            target.put(next.slice(next.position(), length));
            next.position(next.position() + length);
        }
        return target.position() - before;
    }

    private void releaseFiles() {
        if (export != null) {
            release.accept(export);
            export = null;
        }
    }

    @Override
    public boolean isOpen() {
        return export != null || rows.isOpen();
    }

    @Override
    public void close() {
        releaseFiles();
        rows.close();
    }
}
