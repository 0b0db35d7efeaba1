package dev.quoin.transport.grpcjava;

import dev.quoin.api.internal.Descriptors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;

/** Closes accepted connections that exceed the clients' share of the file descriptors. One per listening channel. */
final class DescriptorLimit extends ChannelInboundHandlerAdapter {
    private static final System.Logger LOG = System.getLogger(DescriptorLimit.class.getName());
    private static final long WARNING_INTERVAL_NANOS = 10_000_000_000L;

    private long warnedAt = System.nanoTime() - WARNING_INTERVAL_NANOS;

    /** Adds the limit to a new listening channel, and returns the channel. */
    static ServerChannel addTo(ServerChannel channel) {
        channel.pipeline().addLast(new DescriptorLimit());
        return channel;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel accepted = (Channel) message;
        Descriptors.CLIENTS.take();
        if (Descriptors.CLIENTS.excess() <= 0) {
            accepted.closeFuture().addListener(closed -> Descriptors.CLIENTS.release());
            context.fireChannelRead(accepted);
            return;
        }
        // The channel has no event loop yet, which close() needs.
        accepted.unsafe().closeForcibly();
        Descriptors.CLIENTS.release();
        if (System.nanoTime() - warnedAt >= WARNING_INTERVAL_NANOS) {
            warnedAt = System.nanoTime();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "too many connections (limit " + Descriptors.CLIENTS.size()
                            + "); to allow more, raise the limit on open files (ulimit -n), which is "
                            + Descriptors.limit());
        }
    }
}
