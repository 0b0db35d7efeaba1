package dev.quoin.transport.http.wire;

import dev.quoin.net.listen.Turnstile;
import dev.quoin.net.loop.LoopQueue;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Performs a lingering close of a connection whose client may still be sending. Closing with unread input would make
 * the kernel reset the connection, and the client would lose the response. The server therefore shuts down its output
 * and discards input until the client closes. The server waits at most 1 second, and discards at most
 * {@link #MAX_BYTES} bytes.
 */
final class LingeringClose extends ChannelInboundHandlerAdapter {
    private static final long TIMEOUT_SECONDS = 1;
    /** The maximum amount of input to discard. Counts raw network bytes, because discarded input is not decrypted. */
    private static final long MAX_BYTES = 4 << 20;

    private long dropped;

    private LingeringClose() {}

    static void closeAfter(ChannelFuture response, LoopQueue loop) {
        response.addListener(sent -> {
            Channel channel = response.channel();
            if (!sent.isSuccess() || !(channel instanceof DuplexChannel duplex)) {
                channel.close();
                return;
            }
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            ChannelFuture said = tls == null ? response : tls.closeOutbound();
            said.addListener(done -> {
                channel.pipeline().addFirst(new LingeringClose());
                Turnstile.forDiscarded(channel, loop);
                duplex.shutdownOutput();
            });
            channel.eventLoop().schedule(() -> channel.close(), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            dropped += bytes.readableBytes();
        }
        ReferenceCountUtil.release(message);
        if (dropped > MAX_BYTES) {
            context.channel().config().setAutoRead(false);
        }
    }

    /**
     * Does not forward the read-complete event. The decoders later in the pipeline have received no input. If they got
     * the event, they would request another read, even while reading is paused.
     */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {}
}
