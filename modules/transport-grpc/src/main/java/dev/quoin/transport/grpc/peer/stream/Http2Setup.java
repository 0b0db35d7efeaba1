package dev.quoin.transport.grpc.peer.stream;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sets up HTTP/2 on a peer connection. Both sides send keepalive pings, and close a connection that stays silent. */
public final class Http2Setup {
    private static final int STREAM_WINDOW = 1 << 20;
    private static final int CONNECTION_WINDOW = 16 << 20;
    /** Holds a whole part of a snapshot, whose receiver reads one frame at a time. */
    private static final int MAX_FRAME_BYTES = 256 << 10;

    private static final int MAX_STREAMS = 1024;
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final int PINGS_A_TIMEOUT = 3;

    /** The limit per second on control frames such as SETTINGS and PING. A member sends only a few. */
    private static final int MAX_HOUSEKEEPING = 100;

    private Http2Setup() {}

    public static void client(Channel channel, Duration idle) {
        add(channel, Http2FrameCodecBuilder.forClient(), idle, new RefuseStreams(), failure -> {
            // The dialer learns of the failure through its streams.
        });
    }

    /**
     * Sets up an inbound connection.
     *
     * @param failed receives the cause of a connection failure, on the event loop
     */
    public static void server(Channel channel, Duration idle, ChannelHandler streams, Consumer<Throwable> failed) {
        add(channel, Http2FrameCodecBuilder.forServer(), idle, streams, failed);
    }

    private static void add(
            Channel channel,
            Http2FrameCodecBuilder codec,
            Duration idle,
            ChannelHandler streams,
            Consumer<Throwable> failed) {
        Http2Settings settings = Http2Settings.defaultSettings()
                .initialWindowSize(STREAM_WINDOW)
                .maxFrameSize(MAX_FRAME_BYTES)
                .maxHeaderListSize(MAX_HEADER_BYTES);
        if (codec.isServer()) {
            settings.maxConcurrentStreams(MAX_STREAMS);
        } else {
            settings.pushEnabled(false);
        }
        codec.initialSettings(settings).gracefulShutdownTimeoutMillis(0);
        long nanos = idle.toNanos();
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addLast(new IdleStateHandler(nanos, nanos / PINGS_A_TIMEOUT, 0, TimeUnit.NANOSECONDS));
        pipeline.addLast(codec.build());
        pipeline.addLast(new Liveness());
        pipeline.addLast(new Http2MultiplexHandler(streams));
        pipeline.addLast(new Tail(failed));
    }

    /** Refuses streams from the accepting side. Only the dialer may open streams. */
    @ChannelHandler.Sharable
    private static final class RefuseStreams extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.close();
        }
    }

    /** Enlarges the connection window, sends keepalive pings, and closes a silent connection. */
    private static final class Liveness extends ChannelDuplexHandler {
        /**
         * Enlarges the window of an inbound connection, which is already active when this handler is added. An outbound
         * connection becomes active later, so {@code channelActive} enlarges its window.
         */
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            if (context.channel().isActive()) {
                widen(context);
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            widen(context);
            context.fireChannelActive();
        }

        private static void widen(ChannelHandlerContext context) {
            context.writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof IdleStateEvent idle) {
                if (idle.state() == IdleState.READER_IDLE) {
                    context.channel().unsafe().close(context.newPromise());
                } else {
                    context.writeAndFlush(new DefaultHttp2PingFrame(0));
                }
            } else {
                context.fireUserEventTriggered(event);
            }
        }
    }

    /**
     * Discards unhandled connection frames, and closes the connection on failure. The connection's streams report the
     * failure.
     */
    private static final class Tail extends ChannelInboundHandlerAdapter {
        private final Consumer<Throwable> failed;
        private long second;
        private int frames;

        Tail(Consumer<Throwable> failed) {
            this.failed = failed;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
            long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
            if (now != second) {
                second = now;
                frames = 0;
            }
            if (++frames == MAX_HOUSEKEEPING) {
                exceptionCaught(
                        context, Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many frames"));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            failed.accept(cause);
            context.close();
        }
    }
}
