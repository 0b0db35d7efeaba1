package dev.quoin.benchmarks.load;

import dev.quoin.benchmarks.http2.GrpcCall;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** Reassembles the messages of a streamed response, regardless of frame boundaries. */
final class ResponseMessages {
    private static final int LENGTH_AT = 1;

    private final Reader reader;
    /** The first part of an incomplete message. */
    private final ByteBuf begun = Unpooled.buffer();

    /** Consumes one message, which spans the reader index to {@code end}. Unread bytes are skipped. */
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
