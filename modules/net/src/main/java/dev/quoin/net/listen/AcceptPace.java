package dev.quoin.net.listen;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Pauses after each batch of accepted connections while the listener is full. In that state new connections evict old
 * ones, and the threads that serve clients need CPU time too. One instance per listening channel.
 */
final class AcceptPace extends ChannelInboundHandlerAdapter {
    private final Connections connections;
    private final long restNanos;

    AcceptPace(Connections connections, long restNanos) {
        this.connections = connections;
        this.restNanos = restNanos;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (connections.areFull()) {
            context.channel().config().setAutoRead(false);
            context.executor()
                    .schedule(() -> context.channel().config().setAutoRead(true), restNanos, TimeUnit.NANOSECONDS);
        }
        context.fireChannelReadComplete();
    }
}
