package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.transport.grpc.peer.stream.SnapshotIntake;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;

/** A request body with a snapshot: the message length, the message, and then the database. */
final class SnapshotBody implements RequestBody {
    private final SnapshotIntake.Transfer transfer;
    private final int max;
    private final ByteBuf head = Unpooled.buffer();
    private boolean begun;

    /**
     * Creates an empty body.
     *
     * @param max the maximum message size in bytes
     */
    SnapshotBody(SnapshotIntake.Transfer transfer, int max) {
        this.transfer = transfer;
        this.max = max;
    }

    @Override
    public void take(ByteBuf bytes) throws IOException {
        if (begun) {
            transfer.part(ByteBufUtil.getBytes(bytes));
            return;
        }
        head.writeBytes(bytes);
        if (head.readableBytes() < Long.BYTES) {
            return;
        }
        long length = head.getLong(head.readerIndex());
        if (length <= 0 || length > max) {
            throw new IOException(
                    "snapshot message has an invalid size of " + Long.toUnsignedString(length) + " bytes");
        }
        if (head.readableBytes() >= Long.BYTES + length) {
            begun = true;
            head.skipBytes(Long.BYTES);
            transfer.part(ByteBufUtil.getBytes(head.readSlice((int) length)));
            transfer.part(ByteBufUtil.getBytes(head));
            head.release();
        }
    }

    @Override
    public void pause() {
        transfer.pause();
    }

    @Override
    public void end() throws IOException {
        if (!begun) {
            throw new IOException("snapshot is truncated in its leading message");
        }
        transfer.finished();
    }

    @Override
    public void broken() {
        transfer.broken();
    }
}
