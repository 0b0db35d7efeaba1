package dev.quoin.transport.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Writes the outbound frames of a connection. Small frames are appended to a chunk that goes to the channel as one
 * write: for a typical response of a few hundred bytes, a copy is cheaper than a separate buffer in the channel's
 * queue. Large payloads are not copied.
 */
final class FrameOutput {
    /**
     * The maximum size of an outbound frame, which is the RFC's default. Larger frames would gain nothing, and the
     * streams would share the connection less fairly.
     */
    static final int MAX_FRAME = 16384;

    private static final int HEADER = 9;
    private static final int END_STREAM = 0x1;
    private static final int ACK = 0x1;
    private static final int END_HEADERS = 0x4;

    /** The HPACK instruction that sets the dynamic table size to 0. */
    private static final int NO_TABLE = 0x20;

    /** The size of the first chunk, which is enough for a single response. A batch of responses gets larger chunks. */
    private static final int FIRST_CHUNK = 2048;

    private static final int NEXT_CHUNK = 16384;

    /** A chunk with less free space than this is not worth keeping. */
    private static final int MIN_FREE_BYTES = 256;

    private final ChannelHandlerContext ctx;
    private @Nullable ByteBuf chunk;
    private boolean batch;
    private boolean tellsTable;
    private boolean tableSizeAnnounced;

    FrameOutput(ChannelHandlerContext ctx) {
        this.ctx = ctx;
    }

    /** Returns a chunk with space for this many bytes. The caller must write exactly that many. */
    private ByteBuf chunkWithSpace(int bytes) {
        ByteBuf current = chunk;
        if (current != null && current.writableBytes() >= bytes) {
            return current;
        }
        if (current != null) {
            handOver();
            batch = true;
        }
        current = ctx.alloc().directBuffer(Math.max(bytes, batch ? NEXT_CHUNK : FIRST_CHUNK));
        chunk = current;
        return current;
    }

    private ByteBuf frame(int length, int type, int flags, int streamId, int bytesHere) {
        ByteBuf out = chunkWithSpace(HEADER + bytesHere);
        // Write the length, type, flags and first three bytes of the stream ID at once.
        out.writeLong(((long) length << 40) | ((long) type << 32) | ((long) flags << 24) | (streamId >>> 8));
        out.writeByte(streamId);
        return out;
    }

    void headers(int streamId, byte[] block, boolean endStream) {
        int flags = endStream ? END_HEADERS | END_STREAM : END_HEADERS;
        int length = block.length + (tellsTable ? 1 : 0);
        ByteBuf out = frame(length, Http2FrameTypes.HEADERS, flags, streamId, length);
        if (tellsTable) {
            tellsTable = false;
            out.writeByte(NO_TABLE);
        }
        out.writeBytes(block);
    }

    /**
     * Handles a client's reduction of its header table size. The server does not use the table, but its next header
     * block must still acknowledge the change (RFC 7541, section 4.2). That block announces a table size of 0, so later
     * reductions need no further announcement.
     */
    void shrinkHeaderTable() {
        tellsTable = !tableSizeAnnounced;
        tableSizeAnnounced = true;
    }

    /** Begins a DATA frame. The caller must immediately write the whole payload into the returned buffer. */
    ByteBuf data(int streamId, int length) {
        return frame(length, Http2FrameTypes.DATA, 0, streamId, length);
    }

    /** Begins a DATA frame. The caller must then append the payload with {@link #copy} and {@link #pass}. */
    void dataHeader(int streamId, int length) {
        frame(length, Http2FrameTypes.DATA, 0, streamId, 0);
    }

    /** Appends payload bytes by copying them. */
    void copy(ByteBuf from, int length) {
        chunkWithSpace(length).writeBytes(from, length);
    }

    /** Appends payload bytes without copying, and takes ownership of the buffer. */
    void pass(ByteBuf bytes) {
        handOverWritten();
        ctx.write(bytes, ctx.voidPromise());
    }

    /**
     * Passes the written part of the chunk to the channel, and keeps the free part for reuse. Between two large
     * payloads, the chunk receives only a frame header. Passing the whole chunk each time would therefore waste most of
     * it.
     */
    private void handOverWritten() {
        ByteBuf current = chunk;
        if (current == null || current.writableBytes() < MIN_FREE_BYTES) {
            handOver();
        } else if (current.isReadable()) {
            ctx.write(current.readRetainedSlice(current.readableBytes()), ctx.voidPromise());
        }
    }

    void settings(long... idsAndValues) {
        ByteBuf out = frame(idsAndValues.length * 3, Http2FrameTypes.SETTINGS, 0, 0, idsAndValues.length * 3);
        for (int i = 0; i < idsAndValues.length; i += 2) {
            out.writeShort((int) idsAndValues[i]);
            out.writeInt((int) idsAndValues[i + 1]);
        }
    }

    void settingsAck() {
        frame(0, Http2FrameTypes.SETTINGS, ACK, 0, 0);
    }

    void ping(boolean ack, long data) {
        frame(8, Http2FrameTypes.PING, ack ? ACK : 0, 0, 8).writeLong(data);
    }

    void windowUpdate(int streamId, int increment) {
        frame(4, Http2FrameTypes.WINDOW_UPDATE, 0, streamId, 4).writeInt(increment);
    }

    void reset(int streamId, Http2Error error) {
        frame(4, Http2FrameTypes.RST_STREAM, 0, streamId, 4).writeInt((int) error.code());
    }

    void goAway(int lastStreamId, Http2Error error, String debug) {
        byte[] text = debug.getBytes(StandardCharsets.UTF_8);
        ByteBuf out = frame(8 + text.length, Http2FrameTypes.GO_AWAY, 0, 0, 8 + text.length);
        out.writeInt(lastStreamId).writeInt((int) error.code()).writeBytes(text);
    }

    /** Passes the chunk to the channel. */
    void handOver() {
        ByteBuf full = chunk;
        chunk = null;
        if (full == null) {
            return;
        }
        if (full.isReadable()) {
            ctx.write(full, ctx.voidPromise());
        } else {
            full.release();
        }
    }

    /** Passes all output to the channel and flushes it. */
    void flush() {
        handOver();
        batch = false;
        ctx.flush();
    }

    void release() {
        if (chunk != null) {
            chunk.release();
            chunk = null;
        }
    }
}
