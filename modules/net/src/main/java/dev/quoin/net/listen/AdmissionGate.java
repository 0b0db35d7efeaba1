package dev.quoin.net.listen;

import dev.quoin.net.protocol.RemoteEnd;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * Holds back inbound data after the TLS handshake, while the authenticator checks the certificate against the remote
 * address. After the check, this handler removes itself from the pipeline. An admitted connection is checked again
 * periodically, and is closed if the authenticator no longer admits it.
 */
final class AdmissionGate extends ChannelInboundHandlerAdapter {
    private final Listener.Settings settings;
    private final ArrayDeque<Object> held = new ArrayDeque<>();

    AdmissionGate(Listener.Settings settings) {
        this.settings = settings;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            requestAdmission(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void requestAdmission(ChannelHandlerContext context) {
        List<X509Certificate> chain = RemoteEnd.certificates(context.channel());
        if (chain.isEmpty() || !(context.channel().remoteAddress() instanceof InetSocketAddress remote)) {
            context.pipeline().remove(this);
            return;
        }
        context.channel().config().setAutoRead(false);
        settings.tls().admit(chain, remote.getAddress()).thenAccept(refusal -> {
            if (context.executor().inEventLoop()) {
                decided(context, refusal);
            } else {
                context.executor().execute(() -> decided(context, refusal));
            }
        });
    }

    private void decided(ChannelHandlerContext context, Optional<String> refusal) {
        if (context.isRemoved()) {
            return;
        }
        if (refusal.isPresent()) {
            RefusedHandshakes.refused(settings.tls().sideName(), context.channel(), refusal.get());
            settings.refusals().refused(context.channel(), refusal.get());
            context.close();
            return;
        }
        Channel channel = context.channel();
        settings.tls()
                .recheckPeriodically(
                        channel,
                        RemoteEnd.certificates(channel),
                        reason -> settings.refusals().refused(channel, reason));
        context.channel().config().setAutoRead(true);
        context.pipeline().remove(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        held.add(message);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        boolean any = !held.isEmpty();
        while (!held.isEmpty()) {
            Object next = held.poll();
            if (context.channel().isActive()) {
                context.fireChannelRead(next);
            } else {
                ReferenceCountUtil.release(next);
            }
        }
        if (any) {
            context.fireChannelReadComplete();
        }
    }
}
