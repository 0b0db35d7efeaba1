package dev.quoin.net.listen;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Pauses accepting after each batch of connections while the listener is at its connection limit. In that state, each
 * new connection evicts an old one, so accepting without pauses would take CPU time from the threads that serve
 * clients. There is one instance per listening channel.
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
