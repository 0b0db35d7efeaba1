package dev.quoin.net.listen;

import dev.quoin.api.support.ConnectionGuard;
import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.net.protocol.Detection;
import dev.quoin.net.protocol.RemoteEnd;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the first bytes of a connection (after TLS, if any), hands the connection to the matching protocol, and removes
 * itself from the pipeline. A connection that does not complete its handshakes in time is closed. A single timeout
 * covers both the TLS handshake and the protocol's own handshake.
 */
final class ProtocolDetector extends ByteToMessageDecoder {
    /** The protocol that serves a channel. */
    static final AttributeKey<ConnectionProtocol> PROTOCOL = AttributeKey.valueOf(ProtocolDetector.class, "protocol");

    private static final Logger LOG = LoggerFactory.getLogger(ProtocolDetector.class);
    private static final int MAX_FIRST_BYTES = 256;

    private final Listener.Settings settings;
    private final Connections connections;
    private @Nullable List<ConnectionProtocol> candidates;
    private @Nullable Future<?> timer;

    ProtocolDetector(Listener.Settings settings, Connections connections) {
        this.settings = settings;
        this.connections = connections;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        connections.handshakeBegins(ctx.channel());
        long nanos = settings.limits().handshakeTimeout().toNanos();
        timer = ctx.executor().schedule(() -> giveUp(ctx), nanos, TimeUnit.NANOSECONDS);
        ctx.channel().closeFuture().addListener(closed -> complete(ctx.channel()));
    }

    private void giveUp(ChannelHandlerContext ctx) {
        ConnectionGuard.TIMEOUT.report(RemoteEnd.address(ctx.channel()), "the handshake timed out");
        ctx.channel().close();
    }

    private void complete(Channel channel) {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
            connections.handshakeEnded(channel);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (candidates == null) {
            candidates = candidates(ctx.pipeline().get(SslHandler.class));
        }
        boolean undecided = false;
        for (ConnectionProtocol protocol : candidates) {
            Detection detection = protocol.detect(in);
            if (detection == Detection.YES) {
                install(ctx, protocol, in);
                return;
            }
            undecided |= detection == Detection.MORE;
        }
        if (!undecided || in.readableBytes() > MAX_FIRST_BYTES) {
            in.skipBytes(in.readableBytes());
            refuse(ctx);
        }
    }

    /**
     * Returns the protocols to try. If the client negotiated a protocol by ALPN, only that protocol is tried. If ALPN
     * selected no protocol, because the client requested none or an unsupported one, all protocols are tried on the
     * first bytes.
     */
    private List<ConnectionProtocol> candidates(@Nullable SslHandler tls) {
        String name = tls == null ? null : tls.applicationProtocol();
        return name == null
                ? settings.protocols()
                : settings.protocols().stream()
                        .filter(protocol -> protocol.applicationProtocols().contains(name))
                        .toList();
    }

    private void install(ChannelHandlerContext ctx, ConnectionProtocol protocol, ByteBuf first) {
        ctx.channel().attr(PROTOCOL).set(protocol);
        Connection connection = new Connection(
                ctx.channel(), settings.loops().queue(ctx.channel().eventLoop()), () -> complete(ctx.channel()));
        protocol.install(connection, first);
        ctx.pipeline().remove(this);
    }

    private void refuse(ChannelHandlerContext ctx) {
        settings.refusals().refused(ctx.channel(), "connection uses an unsupported protocol");
        String text = "this port speaks "
                + settings.protocols().stream().map(ConnectionProtocol::title).collect(Collectors.joining(", ")) + "\n";
        String answer = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\n"
                + "Connection: close\r\nContent-Length: " + text.length() + "\r\n\r\n" + text;
        ctx.writeAndFlush(Unpooled.copiedBuffer(answer, StandardCharsets.US_ASCII))
                .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("handshake with {} failed", ctx.channel().remoteAddress(), cause);
        RefusedHandshakes.failed(settings.tls().sideName(), ctx.channel(), cause);
        settings.refusals().failed(ctx.channel(), cause);
        ctx.close();
    }
}
