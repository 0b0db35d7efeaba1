package dev.quoin.transport.grpcjava;

import dev.quoin.api.support.ReconnectPauses;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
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

    /** Returns the route out of a client's connection, or null for a Unix domain socket. */
    @Nullable
    Exit exit(@Nullable SocketAddress client) {
        Channel channel = client == null ? null : connections.get(client);
        return channel == null ? null : new Exit(channel);
    }

    /** Moves the calls of one connection elsewhere. Owned by the connection's event loop. */
    final class Exit {
        private final Channel channel;
        private boolean sentAway;

        private Exit(Channel channel) {
            this.channel = channel;
        }

        void sendAway() {
            if (!sentAway && channel.isActive() && pauses.begin(channel.remoteAddress(), System.nanoTime())) {
                sentAway = true;
                channel.closeFuture().addListener(closed -> pauses.drained());
                channel.pipeline().addFirst(new LingeringClose());
                // grpc-java sends GOAWAY, and closes the connection after its calls have ended.
                channel.close();
            }
        }

        /** Returns the ID of the stream that is being opened. With a direct executor, that is the newest one. */
        int openingStream() {
            Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
            return http2 == null ? 0 : http2.connection().remote().lastStreamCreated();
        }

        /** Sends REFUSED_STREAM, for which grpc-java's server has no API. */
        void refuse(int stream) {
            ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
            if (context != null && context.handler() instanceof Http2ConnectionHandler http2) {
                http2.resetStream(context, stream, Http2Error.REFUSED_STREAM.code(), context.newPromise());
                context.flush();
            }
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
