package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.function.Consumer;

/** A request body that contains one message. */
final class MessageBody implements RequestBody {
    private final int max;
    private final Consumer<byte[]> whole;
    private final ByteBuf collected = Unpooled.buffer();

    /**
     * Creates an empty body.
     *
     * @param max the maximum size in bytes
     * @param whole receives the complete message
     */
    MessageBody(int max, Consumer<byte[]> whole) {
        this.max = max;
        this.whole = whole;
    }

    @Override
    public void take(ByteBuf bytes) throws IOException {
        if (collected.readableBytes() + bytes.readableBytes() > max) {
            throw new IOException("message is larger than " + max + " bytes");
        }
        collected.writeBytes(bytes);
    }

    @Override
    public void end() {
        byte[] message = new byte[collected.readableBytes()];
        collected.readBytes(message);
        whole.accept(message);
    }
}
