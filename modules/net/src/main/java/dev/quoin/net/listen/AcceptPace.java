package dev.quoin.net.listen;

import dev.quoin.api.support.Descriptors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Counts accepted connections, and pauses accepting in two cases. There is one instance per listening channel.
 *
 * <ul>
 *   <li>The connections exceed their share of the file descriptors. Other event loops close the excess, and would fall
 *       behind in a burst.
 *   <li>The listener is at its connection limit. Each new connection then evicts an old one, so accepting without
 *       pauses would take CPU time from the threads that serve clients.
 * </ul>
 */
final class AcceptPace extends ChannelInboundHandlerAdapter {
    private static final int MAX_EXCESS = 8;
    private static final long RETRY_NANOS = 1_000_000L;

    private final Connections connections;
    private final Descriptors descriptors;
    private final long restNanos;

    AcceptPace(Connections connections, Descriptors descriptors, long restNanos) {
        this.connections = connections;
        this.descriptors = descriptors;
        this.restNanos = restNanos;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        descriptors.take();
        ((Channel) accepted).closeFuture().addListener(closed -> descriptors.release());
        context.fireChannelRead(accepted);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (descriptors.excess() > MAX_EXCESS || restNanos > 0 && connections.areFull()) {
            context.channel().config().setAutoRead(false);
            resumeLater(context);
        }
        context.fireChannelReadComplete();
    }

    private void resumeLater(ChannelHandlerContext context) {
        context.executor().schedule(() -> resume(context), Math.max(RETRY_NANOS, restNanos), TimeUnit.NANOSECONDS);
    }

    private void resume(ChannelHandlerContext context) {
        if (descriptors.excess() <= MAX_EXCESS) {
            context.channel().config().setAutoRead(true);
        } else if (context.channel().isOpen()) {
            resumeLater(context);
        }
    }
}
