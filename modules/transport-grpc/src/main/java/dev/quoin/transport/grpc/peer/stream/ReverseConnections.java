package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.net.protocol.Detection;
import dev.quoin.net.tls.TlsContexts;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Asks members to dial back, and accepts the resulting connections. Owned by the transport's event loop.
 *
 * <p>A reverse connection replaces only the TCP connect. The ends swap roles, and then run TLS and the peer handshake
 * as on a dialed connection, so both members apply their usual checks.
 *
 * <p>A reverse connection never outlives the inbound stream on which it was requested. It therefore closes when the
 * member is removed, or when another process connects with the member's ID.
 */
public final class ReverseConnections implements ConnectionProtocol {
    private static final List<String> HTTP2 = List.of("h2");

    private final TlsContexts tls;
    private final PeerSettings settings;
    private final EventLoop loop;
    /** The inbound streams that accept dial-back requests, by member ID. */
    private final Map<Long, Channel> offers = new HashMap<>();
    /** Has at most one entry for each link, outbound snapshot and RPC connection. */
    private final Map<UUID, Request> requests = new HashMap<>();

    private record Request(URI url, Channel offer, Promise<Channel> done) {}

    public ReverseConnections(TlsContexts tls, PeerSettings settings, EventLoop loop) {
        this.tls = tls;
        this.settings = settings;
        this.loop = loop;
    }

    /** Records an admitted stream on which a member offers to dial back. */
    public void offered(long member, Channel stream) {
        offers.put(member, stream);
        stream.closeFuture().addListener(closed -> offers.remove(member, stream));
    }

    public boolean isOffered(long member) {
        return offers.containsKey(member);
    }

    /**
     * Opens an HTTP/2 connection to a member by asking it to dial back.
     *
     * @param url the member's registered URL, against which its certificate is verified
     */
    public Future<Channel> open(long member, URI url) {
        Channel offer = offers.get(member);
        if (offer == null || !offer.isWritable()) {
            return loop.newFailedFuture(new IOException("the member cannot be asked to dial back"));
        }
        if (ListenUrl.isTls(url) && !tls.isConfigured()) {
            return loop.newFailedFuture(new IOException("no peer certificate is configured"));
        }
        UUID token = UUID.randomUUID();
        Promise<Channel> done = loop.newPromise();
        requests.put(token, new Request(url, offer, done));
        Runnable fail = () -> done.tryFailure(new IOException("the member did not dial back"));
        Future<?> timer = loop.schedule(fail, settings.dialTimeout().toNanos(), TimeUnit.NANOSECONDS);
        done.addListener(any -> {
            requests.remove(token);
            timer.cancel(false);
        });
        onClose(offer, done, fail);
        ByteBuf request = Grpc.frame(offer.alloc(), ReversePreface.request(token));
        offer.writeAndFlush(offer instanceof Http2StreamChannel ? new DefaultHttp2DataFrame(request) : request);
        return done;
    }

    /** Runs an action if the stream closes before {@code until} completes. */
    public static void onClose(Channel stream, Future<?> until, Runnable action) {
        ChannelFutureListener listener = closed -> action.run();
        stream.closeFuture().addListener(listener);
        until.addListener(any -> stream.closeFuture().removeListener(listener));
    }

    @Override
    public String title() {
        return "reverse peer connections";
    }

    @Override
    public List<String> applicationProtocols() {
        return HTTP2;
    }

    @Override
    public Detection detect(ByteBuf first) {
        return ReversePreface.detect(first);
    }

    @Override
    public void install(Connection connection, ByteBuf first) {
        Channel channel = connection.channel();
        ReversePreface preface = ReversePreface.read(first);
        Request request = requests.remove(preface.token());
        if (request == null) {
            channel.close();
            return;
        }
        if (ListenUrl.isTls(request.url) || preface.requiresTls()) {
            try {
                SslHandler handler = tls.dialling(channel, request.url, HTTP2);
                handler.setHandshakeTimeout(settings.dialTimeout().toNanos(), TimeUnit.NANOSECONDS);
                channel.pipeline().addLast(handler);
            } catch (SSLException e) {
                request.done.tryFailure(e);
                channel.close();
                return;
            }
        }
        Http2Setup.client(channel, settings.idleTimeout());
        connection.established();
        onClose(request.offer, channel.closeFuture(), channel::close);
        request.done.trySuccess(channel);
    }

    @Override
    public void drain(Channel channel) {
        channel.close();
    }
}
