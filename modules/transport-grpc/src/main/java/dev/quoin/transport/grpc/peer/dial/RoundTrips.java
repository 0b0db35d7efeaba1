package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.host.Meters;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures the ping round-trip time periodically. Owned by the connection's event loop. */
final class RoundTrips extends ChannelInboundHandlerAdapter {
    private static final long PAUSE_SECONDS = 10;

    private final Meters.Histogram times;
    private @Nullable ScheduledFuture<?> next;
    private long sent;

    private RoundTrips(Meters.Histogram times) {
        this.times = times;
    }

    /**
     * Starts measuring an outbound connection. Does nothing if the connection is already closed and its handlers have
     * been removed.
     */
    static void measure(Channel connection, Meters.Histogram times) {
        ChannelHandlerContext streams = connection.pipeline().context(Http2MultiplexHandler.class);
        if (streams != null) {
            connection.pipeline().addAfter(streams.name(), "round-trips", new RoundTrips(times));
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ping(context);
    }

    private void ping(ChannelHandlerContext context) {
        // The nonzero timestamp distinguishes this ping from keepalive pings, which carry 0.
        sent = System.nanoTime() | 1;
        context.writeAndFlush(new DefaultHttp2PingFrame(sent));
        next = context.executor().schedule(() -> ping(context), PAUSE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Http2PingFrame ping && ping.ack() && ping.content() == sent) {
            times.observeNanos(System.nanoTime() - sent);
        }
        context.fireChannelRead(message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        ScheduledFuture<?> pending = next;
        if (pending != null) {
            pending.cancel(false);
        }
    }
}
