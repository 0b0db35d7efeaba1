package dev.quoin.transport.grpc.client;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Holds back a new connection's output for a while, and then removes itself. The usual limits on unsent output apply.
 */
final class HeldOutput extends ChannelOutboundHandlerAdapter {
    private final long nanos;

    HeldOutput(long nanos) {
        this.nanos = nanos;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.executor()
                .schedule(
                        () -> {
                            if (!context.isRemoved()) {
                                context.pipeline().remove(this).flush();
                            }
                        },
                        nanos,
                        TimeUnit.NANOSECONDS);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        // The timer flushes.
    }
}
