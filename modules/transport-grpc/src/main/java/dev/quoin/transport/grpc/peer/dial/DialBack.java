package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.net.listen.Listener;
import dev.quoin.transport.grpc.peer.stream.ReverseConnections;
import dev.quoin.transport.grpc.peer.stream.ReversePreface;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslCompletionEvent;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Dials a member on its request, and serves the connection as an inbound one. Owned by the transport's event loop. */
public final class DialBack {
    /** The limit on the connections of one link. A member needs one for each lane, snapshot and RPC URL. */
    private static final int MAX_PER_LINK = 16;

    private final Dialler dialler;
    private final Listener listener;
    private final EventLoop loop;
    /** True if any listen URL has TLS. Plaintext would then bypass that URL's check of client certificates. */
    private final boolean requiresTls;

    /** The number of unfinished dials and open connections, by the link that has requested them. */
    private final Map<PeerLink.Connection, Integer> counts = new HashMap<>();

    public DialBack(Dialler dialler, Listener listener, List<URI> listenUrls, EventLoop loop) {
        this.dialler = dialler;
        this.listener = listener;
        this.loop = loop;
        this.requiresTls = listenUrls.stream().anyMatch(ListenUrl::isTls);
    }

    /**
     * Handles a request. If the dial fails, the requester times out and reports it.
     *
     * @param link the connection on which the request arrived. The requester cannot choose another URL, and the new
     *     connection closes with this one.
     */
    void requested(PeerLink.Connection link, byte[] request) {
        if (request.length != ReversePreface.REQUEST_BYTES || counts.getOrDefault(link, 0) >= MAX_PER_LINK) {
            return;
        }
        counts.merge(link, 1, Integer::sum);
        Future<Channel> dialled = dialler.dial(
                link.url(), loop, Dialler.HTTP2, channel -> channel.pipeline().addLast(new OuterTlsEvents()));
        dialled.addListener(result -> {
            if (!result.isSuccess()) {
                release(link);
                return;
            }
            Channel channel = dialled.getNow();
            channel.closeFuture().addListener(closed -> release(link));
            listener.adopt(channel, requiresTls);
            channel.writeAndFlush(ReversePreface.encode(request, requiresTls));
            ReverseConnections.onClose(link.channel(), channel.closeFuture(), channel::close);
        });
    }

    private void release(PeerLink.Connection link) {
        counts.computeIfPresent(link, (same, count) -> count == 1 ? null : count - 1);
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
