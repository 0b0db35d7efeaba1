package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.compress.Chunks;
import dev.quoin.compress.Decompressor;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.zip.DataFormatException;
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
    private boolean acceptsCompressed;
    private @Nullable Decompressor decompressor;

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

    /** Accepts compressed messages from now on. The owner must then call {@link #close}. */
    public void acceptCompressed() {
        acceptsCompressed = true;
    }

    /** Frees the native memory, and refuses further compressed messages. */
    public void close() {
        acceptsCompressed = false;
        if (decompressor != null) {
            decompressor.close();
            decompressor = null;
        }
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
                whole.message(flag == Grpc.COMPRESSED ? decompress(done) : done);
            }
        }
    }

    private byte[] decompress(byte[] chunk) throws IOException {
        if (!acceptsCompressed) {
            throw new IOException("the stream has ended");
        }
        if (decompressor == null) {
            decompressor = new Decompressor();
        }
        try {
            return decompressor.decompress(chunk, maxBytes);
        } catch (DataFormatException e) {
            throw new IOException(e.getMessage(), e);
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
        boolean isCompressed = flag == Grpc.COMPRESSED && acceptsCompressed;
        if (flag != 0 && !isCompressed) {
            throw new IOException("received a compressed or malformed message");
        }
        if (length < 0 || length > (isCompressed ? Chunks.maxChunkBytes(maxBytes) : maxBytes)) {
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
