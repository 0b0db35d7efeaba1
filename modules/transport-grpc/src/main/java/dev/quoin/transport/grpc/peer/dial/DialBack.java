package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.net.listen.Listener;
import dev.quoin.transport.grpc.peer.stream.ReversePreface;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslCompletionEvent;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.List;

/** Dials a member on its request, and serves the connection as an inbound one. Owned by the transport's event loop. */
public final class DialBack {
    /** The limit on unfinished dials. The listener limits the open connections. */
    private static final int MAX_UNDER_WAY = 32;

    private final Dialler dialler;
    private final Listener listener;
    private final EventLoop loop;
    /** True if any listen URL has TLS. Plaintext would then bypass that URL's check of client certificates. */
    private final boolean requiresTls;

    private int underWay;

    public DialBack(Dialler dialler, Listener listener, List<URI> listenUrls, EventLoop loop) {
        this.dialler = dialler;
        this.listener = listener;
        this.loop = loop;
        this.requiresTls = listenUrls.stream().anyMatch(ListenUrl::isTls);
    }

    /**
     * Handles a request. If the dial fails, the requester times out and reports it.
     *
     * @param url the URL of the link on which the request arrived; the requester cannot choose another
     */
    void requested(URI url, byte[] request) {
        if (request.length != ReversePreface.REQUEST_BYTES || underWay >= MAX_UNDER_WAY) {
            return;
        }
        underWay++;
        Future<Channel> dialled = dialler.dial(
                url, loop, Dialler.HTTP2, channel -> channel.pipeline().addLast(new OuterTlsEvents()));
        dialled.addListener(result -> {
            underWay--;
            if (result.isSuccess()) {
                listener.adopt(dialled.getNow(), requiresTls);
                dialled.getNow().writeAndFlush(ReversePreface.encode(request, requiresTls));
            }
        });
    }

    /** Discards the events of the outer TLS session, which the listener would mistake for those of its own. */
    private static final class OuterTlsEvents extends ChannelInboundHandlerAdapter {
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof SslCompletionEvent)) {
                context.fireUserEventTriggered(event);
            }
        }
    }
}
