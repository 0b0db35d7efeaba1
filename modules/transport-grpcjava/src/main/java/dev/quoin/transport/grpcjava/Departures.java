package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.ReconnectPauses;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DuplexChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends clients to other members, as {@link ReconnectPauses} describes. One per listening channel. Thread-safe. */
final class Departures extends ChannelInboundHandlerAdapter {
    private final ReconnectPauses pauses = new ReconnectPauses();

    /** The connections by remote address, because grpc-java does not expose the channel of a call. */
    private final Map<SocketAddress, Channel> connections = new ConcurrentHashMap<>();

    /** Adds this handler to a new listening channel, and returns the channel. */
    ServerChannel addTo(ServerChannel channel) {
        channel.pipeline().addLast(this);
        return channel;
    }

    synchronized void sendAway(@Nullable SocketAddress client) {
        Channel channel = client == null ? null : connections.get(client);
        if (channel != null && pauses.begin(client, System.nanoTime())) {
            connections.remove(client, channel);
            channel.closeFuture().addListener(closed -> pauses.drained());
            channel.pipeline().addFirst(new LingeringClose());
            // grpc-java sends GOAWAY, and closes the connection after its calls have ended.
            channel.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Channel accepted = (Channel) message;
        if (accepted.remoteAddress() instanceof InetSocketAddress client) {
            connections.put(client, accepted);
            accepted.closeFuture().addListener(closed -> connections.remove(client, accepted));
            long delay = pauses.delayNanos(client, System.nanoTime());
            if (delay > 0) {
                accepted.pipeline().addFirst(new HeldOutput(delay));
            }
        }
        context.fireChannelRead(accepted);
    }

    /**
     * Lets the client close first. A closed socket responds to a late window update with a reset, which discards the
     * responses that the client has not read yet.
     */
    private static final class LingeringClose extends ChannelOutboundHandlerAdapter {
        private static final long SECONDS = 5;

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            if (context.channel() instanceof DuplexChannel socket && !socket.isOutputShutdown()) {
                socket.shutdownOutput();
                context.executor().schedule(() -> context.close(), SECONDS, TimeUnit.SECONDS);
            }
            context.channel().closeFuture().addListener(closed -> promise.trySuccess());
        }
    }

    private static final class HeldOutput extends ChannelOutboundHandlerAdapter {
        private final long nanos;
        private boolean released;

        HeldOutput(long nanos) {
            this.nanos = nanos;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.executor()
                    .schedule(
                            () -> {
                                released = true;
                                context.flush();
                            },
                            nanos,
                            TimeUnit.NANOSECONDS);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            if (released) {
                context.flush();
            }
        }
    }
}
