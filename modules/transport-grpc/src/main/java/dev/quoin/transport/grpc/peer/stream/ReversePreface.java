package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.net.protocol.Detection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The first bytes of a reverse connection, sent by the member that dials back.
 *
 * @param token the random token of the request
 * @param requiresTls whether the sender serves this connection only with TLS
 */
public record ReversePreface(UUID token, boolean requiresTls) {
    /** The size of a dial-back request, which consists of the token. */
    public static final int REQUEST_BYTES = 16;

    private static final byte[] MAGIC = "QUOIN reverse/1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int BYTES = MAGIC.length + REQUEST_BYTES + 1;

    static byte[] request(UUID token) {
        return ByteBuffer.allocate(REQUEST_BYTES)
                .putLong(token.getMostSignificantBits())
                .putLong(token.getLeastSignificantBits())
                .array();
    }

    /** Returns the preface that responds to a request, in wire format. */
    public static ByteBuf encode(byte[] request, boolean requiresTls) {
        return Unpooled.buffer(BYTES).writeBytes(MAGIC).writeBytes(request).writeBoolean(requiresTls);
    }

    static Detection detect(ByteBuf first) {
        int length = Math.min(MAGIC.length, first.readableBytes());
        if (!ByteBufUtil.equals(first, first.readerIndex(), Unpooled.wrappedBuffer(MAGIC), 0, length)) {
            return Detection.NO;
        }
        return first.readableBytes() < BYTES ? Detection.MORE : Detection.YES;
    }

    static ReversePreface read(ByteBuf first) {
        first.skipBytes(MAGIC.length);
        return new ReversePreface(new UUID(first.readLong(), first.readLong()), first.readBoolean());
    }
}
