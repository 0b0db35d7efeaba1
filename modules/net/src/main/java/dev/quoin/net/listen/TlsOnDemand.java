package dev.quoin.net.listen;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Sets up TLS when the first bytes of a connection arrive, then removes itself from the pipeline. A connection that
 * sends nothing thus costs no more than a plaintext one. If the port also serves plaintext, the first byte determines
 * whether the connection uses TLS.
 */
final class TlsOnDemand extends ChannelInboundHandlerAdapter {
    /** The first byte of every TLS connection. No plaintext protocol starts with it. */
    private static final byte HANDSHAKE_RECORD = 22;

    private final Listener.Settings settings;
    private final List<String> applicationProtocols;
    private final boolean clearToo;

    TlsOnDemand(Listener.Settings settings, List<String> applicationProtocols, boolean clearToo) {
        this.settings = settings;
        this.applicationProtocols = applicationProtocols;
        this.clearToo = clearToo;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws SSLException {
        try {
            if (!clearToo || isHandshake(message)) {
                prepare(context);
            }
        } catch (SSLException | RuntimeException e) {
            ReferenceCountUtil.release(message);
            throw e;
        }
        context.fireChannelRead(message);
        context.pipeline().remove(this);
    }

    private static boolean isHandshake(Object message) {
        return message instanceof ByteBuf bytes
                && bytes.isReadable()
                && bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD;
    }

    private void prepare(ChannelHandlerContext context) throws SSLException {
        Channel channel = context.channel();
        SslHandler handler = settings.tls().accepting(channel, applicationProtocols);
        // ProtocolDetector's timeout covers this handshake.
        handler.setHandshakeTimeoutMillis(0);
        Turnstile turnstile = Turnstile.forHandshake(settings.loops().queue(channel.eventLoop()));
        ChannelPipeline pipeline = context.pipeline();
        pipeline.addAfter(context.name(), "turnstile", turnstile);
        pipeline.addAfter("turnstile", "tls", handler);
        pipeline.addAfter("tls", "admission", new AdmissionGate(settings));
        handler.handshakeFuture().addListener(done -> turnstile.leave());
    }
}
