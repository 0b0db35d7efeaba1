package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcCall;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Reassembles the messages of a streamed response, regardless of frame boundaries. */
final class ResponseMessages {
    private static final int LENGTH_AT = 1;

    private final Reader reader;
    /** The bytes received so far of a message that is still incomplete. */
    private final ByteBuf begun = Unpooled.buffer();

    /**
     * Reads one message, which extends from the buffer's reader index to {@code end}. Any bytes of the message that are
     * left unread are skipped.
     */
    @FunctionalInterface
    interface Reader {
        void read(ByteBuf in, int end);
    }

    ResponseMessages(Reader reader) {
        this.reader = reader;
    }

    void read(ByteBuf data) {
        if (begun.isReadable()) {
            begun.writeBytes(data);
            readWhole(begun);
            begun.discardReadBytes();
        } else {
            readWhole(data);
            begun.clear().writeBytes(data);
        }
    }

    private void readWhole(ByteBuf in) {
        while (in.readableBytes() >= GrpcCall.PREFIX_BYTES) {
            int end = in.readerIndex() + GrpcCall.PREFIX_BYTES + in.getInt(in.readerIndex() + LENGTH_AT);
            if (end > in.writerIndex()) {
                return;
            }
            in.skipBytes(GrpcCall.PREFIX_BYTES);
            reader.read(in, end);
            in.readerIndex(end);
        }
    }
}
