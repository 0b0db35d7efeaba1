package dev.quoin.transport.grpc.client;

import dev.quoin.api.transport.StatusCode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits a request's bytes into messages. A message that lies within one network buffer is delivered without a copy.
 * Bytes are copied only if a message spans several buffers, or if the handler has not asked for the message yet.
 */
final class MessageReader {
    private static final int COMPRESSED = 1;

    private final int maxMessageBytes;
    private final boolean gzip;
    private @Nullable ByteBuf kept;

    /**
     * Creates the reader for one call.
     *
     * @param gzip true if the compressed flag means gzip, false if the flag is an error
     */
    MessageReader(int maxMessageBytes, boolean gzip) {
        this.maxMessageBytes = maxMessageBytes;
        this.gzip = gzip;
    }

    /** Receives messages. */
    interface Sink {
        /** Returns true if another message can be delivered now. */
        boolean wantsMessage();

        /** Receives one message. The buffer is valid only during this call. */
        void message(ByteBuffer message);
    }

    /**
     * Appends the data to any buffered bytes, and delivers each complete message that the sink has asked for. Buffers
     * the remaining bytes.
     */
    void read(ByteBuf data, ByteBufAllocator allocator, Sink sink) throws MalformedRequest {
        ByteBuf before = kept;
        if (before != null) {
            before.writeBytes(data);
            deliver(before, sink);
            if (!before.isReadable()) {
                release();
            } else {
                before.discardSomeReadBytes();
            }
            return;
        }
        deliver(data, sink);
        if (data.isReadable()) {
            kept = allocator.buffer(data.readableBytes()).writeBytes(data);
        }
    }

    /** Returns the number of buffered bytes. */
    int keptBytes() {
        return kept == null ? 0 : kept.readableBytes();
    }

    /** Returns the size of the incomplete message including its prefix, or 0 if the size is not known yet. */
    int expectedBytes() {
        return kept == null || kept.readableBytes() < MessageMemory.PREFIX
                ? 0
                : MessageMemory.PREFIX + kept.getInt(kept.readerIndex() + 1);
    }

    void release() {
        if (kept != null) {
            kept.release();
            kept = null;
        }
    }

    private void deliver(ByteBuf in, Sink sink) throws MalformedRequest {
        while (sink.wantsMessage() && in.readableBytes() >= MessageMemory.PREFIX) {
            int start = in.readerIndex();
            int length = checkedLength(in, start);
            if (in.readableBytes() - MessageMemory.PREFIX < length) {
                return;
            }
            boolean compressed = in.getByte(start) == COMPRESSED;
            int body = start + MessageMemory.PREFIX;
            in.readerIndex(body + length);
            ByteBuffer message = in.internalNioBuffer(body, length);
            sink.message(compressed ? decompress(message) : message);
        }
    }

    private int checkedLength(ByteBuf in, int start) throws MalformedRequest {
        int flag = in.getUnsignedByte(start);
        if (flag > COMPRESSED) {
            throw new MalformedRequest(StatusCode.INTERNAL, "grpc: received unexpected payload format " + flag);
        }
        if (flag == COMPRESSED && !gzip) {
            throw new MalformedRequest(
                    StatusCode.INTERNAL, "grpc: compressed flag set with identity or empty encoding");
        }
        long length = in.getUnsignedInt(start + 1);
        if (length > maxMessageBytes) {
            throw new MalformedRequest(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + length + " vs. " + maxMessageBytes + ")");
        }
        return (int) length;
    }

    private ByteBuffer decompress(ByteBuffer message) throws MalformedRequest {
        try {
            return Gunzip.decompress(message, maxMessageBytes);
        } catch (Gunzip.TooLarge e) {
            throw new MalformedRequest(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "grpc: received message after decompression larger than max " + maxMessageBytes);
        } catch (IOException e) {
            throw new MalformedRequest(
                    StatusCode.INTERNAL, "grpc: failed to decompress the received message: " + e.getMessage());
        }
    }

    /** Thrown for a malformed request, which ends its call. */
    static final class MalformedRequest extends Exception {
        private static final long serialVersionUID = 1L;
        private final StatusCode code;

        MalformedRequest(StatusCode code, String message) {
            super(message, null, false, false);
            this.code = code;
        }

        StatusCode code() {
            return code;
        }
    }
}
