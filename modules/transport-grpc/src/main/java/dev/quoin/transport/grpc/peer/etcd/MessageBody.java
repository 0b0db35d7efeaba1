package dev.quoin.transport.grpc.peer.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.function.Consumer;

/** A request body that contains one message. */
final class MessageBody implements RequestBody {
    private final int most;
    private final Consumer<byte[]> whole;
    private final ByteBuf collected = Unpooled.buffer();

    /**
     * Creates an empty body.
     *
     * @param most the maximum size in bytes
     * @param whole receives the complete message
     */
    MessageBody(int most, Consumer<byte[]> whole) {
        this.most = most;
        this.whole = whole;
    }

    @Override
    public void take(ByteBuf bytes) throws IOException {
        if (collected.readableBytes() + bytes.readableBytes() > most) {
            throw new IOException("message is larger than " + most + " bytes");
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
