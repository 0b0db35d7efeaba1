package dev.quoin.transport.http.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Writes WebSocket frames. Unlike Netty's encoder, it can write one frame in slices. Event loop only.
 *
 * <p>Invariant: control frames wait until such a frame is complete, or the client would read them as its payload.
 */
final class WebSocketWriter {
    // The frame header, from RFC 6455, section 5.2.
    private static final int FINAL_TEXT = 0x81;
    private static final int LENGTH_16_BITS = 126;
    private static final int LENGTH_64_BITS = 127;

    private final Channel channel;
    /** The bytes that the current frame still lacks. */
    private long missing;
    /** The payload of the waiting pong. Only the latest ping needs one (RFC 6455, section 5.5.3). */
    private byte @Nullable [] pong;
    /** The payload of the waiting close frame. */
    private byte @Nullable [] close;

    private boolean closed;

    WebSocketWriter(Channel channel) {
        this.channel = channel;
    }

    /** Begins a text frame whose payload follows in slices. */
    void beginFrame(long length) {
        ByteBuf header = Unpooled.buffer().writeByte(FINAL_TEXT);
        if (length < LENGTH_16_BITS) {
            header.writeByte((int) length);
        } else if (length <= 0xffff) {
            header.writeByte(LENGTH_16_BITS).writeShort((int) length);
        } else {
            header.writeByte(LENGTH_64_BITS).writeLong(length);
        }
        missing = length;
        unframed().write(header);
    }

    /** Sends the next slice of the frame that has begun, or else a whole frame. Takes ownership of the buffer. */
    ChannelFuture text(ByteBuf slice, boolean first, boolean last) {
        if (missing == 0) {
            return channel.writeAndFlush(
                    first ? new TextWebSocketFrame(last, 0, slice) : new ContinuationWebSocketFrame(last, 0, slice));
        }
        missing -= slice.readableBytes();
        if (last ? missing != 0 : missing <= 0) {
            slice.release();
            channel.close();
            throw new IllegalStateException("a frame does not have its announced length");
        }
        ChannelFuture written = unframed().writeAndFlush(slice);
        writeControlFrames();
        return written;
    }

    /** Responds to a ping. Copies the payload. */
    void pong(ByteBuf payload) {
        // Pongs for a client that does not read would pile up without bound.
        if (missing != 0 || channel.isWritable()) {
            pong = ByteBufUtil.getBytes(payload);
            writeControlFrames();
        }
    }

    /** Sends the frame, and then closes the connection. Takes ownership of the frame. Only the first call counts. */
    void close(CloseWebSocketFrame frame) {
        if (!closed) {
            closed = true;
            close = ByteBufUtil.getBytes(frame.content());
            writeControlFrames();
        }
        frame.release();
    }

    private void writeControlFrames() {
        if (missing == 0 && pong != null) {
            ByteBuf payload = Unpooled.wrappedBuffer(pong);
            pong = null;
            channel.writeAndFlush(new PongWebSocketFrame(payload));
        }
        if (missing == 0 && close != null) {
            ByteBuf payload = Unpooled.wrappedBuffer(close);
            close = null;
            channel.writeAndFlush(new CloseWebSocketFrame(true, 0, payload)).addListener(ChannelFutureListener.CLOSE);
        }
    }

    /** Returns the pipeline below the encoder. A closed channel has no encoder. */
    private ChannelOutboundInvoker unframed() {
        ChannelOutboundInvoker encoder = channel.pipeline().context(WebSocketFrameEncoder.class);
        return encoder == null ? channel : encoder;
    }
}
