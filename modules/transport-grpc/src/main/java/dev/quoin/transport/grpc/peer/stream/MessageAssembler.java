package dev.quoin.transport.grpc.peer.stream;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reassembles messages from the chunks in which they arrive. Not thread-safe. */
public final class MessageAssembler {
    private static final byte[] EMPTY = {};

    private final int maxBytes;
    private int prefixRead;
    private int flag;
    private int length;
    private byte @Nullable [] message;
    private int filled;

    /** Receives reassembled messages. */
    @FunctionalInterface
    public interface Sink {
        /** Receives a complete message. */
        void message(byte[] message);

        /**
         * Receives an empty message with a non-gRPC flag.
         *
         * @throws IOException if the flag is not valid here
         */
        default void signal(int flag) throws IOException {
            throw new IOException("received a compressed or malformed message");
        }
    }

    /**
     * Creates an assembler.
     *
     * @param maxBytes the maximum message size
     */
    public MessageAssembler(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Consumes a chunk and delivers the messages that it completes.
     *
     * @throws IOException if the input is malformed
     */
    public void add(ByteBuf chunk, Sink whole) throws IOException {
        while (chunk.isReadable()) {
            if (message == null) {
                readPrefix(chunk, whole);
            } else {
                fill(message, chunk);
            }
            if (message != null && filled == message.length) {
                byte[] done = message;
                message = null;
                whole.message(done);
            }
        }
    }

    /** Returns true if a message is partly received. */
    boolean isInside() {
        return prefixRead > 0 || message != null;
    }

    private void readPrefix(ByteBuf chunk, Sink whole) throws IOException {
        if (prefixRead == 0 && chunk.readableBytes() >= Grpc.PREFIX_BYTES) {
            flag = chunk.readUnsignedByte();
            length = chunk.readInt();
            begin(whole);
            return;
        }
        int next = chunk.readUnsignedByte();
        if (prefixRead == 0) {
            flag = next;
            length = 0;
        } else {
            length = length << 8 | next;
        }
        if (++prefixRead == Grpc.PREFIX_BYTES) {
            prefixRead = 0;
            begin(whole);
        }
    }

    private void begin(Sink whole) throws IOException {
        if (flag > 1 && length == 0) {
            whole.signal(flag);
            return;
        }
        if (flag != 0) {
            throw new IOException("received a compressed or malformed message");
        }
        if (length < 0 || length > maxBytes) {
            throw new IOException(
                    "message has " + Integer.toUnsignedString(length) + " bytes, at most " + maxBytes + " are allowed");
        }
        message = length == 0 ? EMPTY : new byte[length];
        filled = 0;
    }

    private void fill(byte[] into, ByteBuf chunk) {
        int some = Math.min(chunk.readableBytes(), into.length - filled);
        chunk.readBytes(into, filled, some);
        filled += some;
    }
}
