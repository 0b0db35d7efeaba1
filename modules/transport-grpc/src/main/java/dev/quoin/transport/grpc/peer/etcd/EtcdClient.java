package dev.quoin.transport.grpc.peer.etcd;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.api.peer.PeerRequest;
import dev.quoin.api.peer.PeerResponse;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.dial.Dialler;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends individual HTTP requests to etcd members, and keeps a few idle connections to each. Owned by one event loop;
 * {@link #sendRequest} may be called on any thread.
 */
public final class EtcdClient {
    static final List<String> HTTP = List.of("http/1.1");

    private static final int MAX_UNDER_WAY = 1024;
    private static final int MAX_IDLE = 8;

    private final Dialler dialler;
    private final MemberIdentity identity;
    private final List<URI> ownUrls;
    private final EventLoop loop;
    private final int maxBytes;
    private final long limitNanos;
    private final Map<Pool, Deque<HttpLink>> idle = new HashMap<>();
    private int underWay;

    /**
     * The key of a connection pool. Raft requests and other requests use separate connections, because a Quoin member
     * may have replaced the etcd member. Quoin serves only one kind of request on each connection, and the connection's
     * first request determines the kind.
     */
    private record Pool(URI url, boolean consensus) {
        Pool(URI url, PeerRequest request) {
            this(url, request.path().startsWith("/raft"));
        }
    }

    /**
     * Creates a client for the local member, which may not have an ID yet.
     *
     * @param maxBytes the maximum response size
     * @param limitNanos the request timeout
     */
    public EtcdClient(
            Dialler dialler,
            MemberIdentity identity,
            List<URI> ownUrls,
            EventLoop loop,
            int maxBytes,
            long limitNanos) {
        this.dialler = dialler;
        this.identity = identity;
        this.ownUrls = ownUrls;
        this.loop = loop;
        this.maxBytes = maxBytes;
        this.limitNanos = limitNanos;
    }

    /** Sends a request. The completion runs on the event loop. */
    public void sendRequest(URI url, PeerRequest request, Completion<PeerResponse> done) {
        loop.execute(() -> begin(url, request, done));
    }

    private void begin(URI url, PeerRequest request, Completion<PeerResponse> done) {
        if (underWay >= MAX_UNDER_WAY) {
            done.failed(new ClusterException(Reason.OVERLOADED, "too many requests to other members are pending"));
            return;
        }
        underWay++;
        Completion<PeerResponse> counted = new Completion<>() {
            @Override
            public void done(PeerResponse response) {
                underWay--;
                done.done(response);
            }

            @Override
            public void failed(ClusterException cause) {
                underWay--;
                done.failed(new ClusterException(
                        cause.reason(), "cannot send request to " + url + ": " + cause.getMessage(), cause));
            }
        };
        HttpLink known = known(new Pool(url, request));
        if (known != null) {
            known.sendRequest(encode(url, request), limitNanos, counted);
        } else {
            dial(url, request, counted);
        }
    }

    private @Nullable HttpLink known(Pool pool) {
        Deque<HttpLink> links = idle.getOrDefault(pool, new ArrayDeque<>());
        for (HttpLink link = links.poll(); link != null; link = links.poll()) {
            if (link.isUsable()) {
                return link;
            }
        }
        return null;
    }

    private void dial(URI url, PeerRequest request, Completion<PeerResponse> done) {
        HttpLink link = new HttpLink(free -> keep(new Pool(url, request), free));
        Future<Channel> dialled = dialler.dial(url, loop, HTTP, channel -> link.install(channel, maxBytes));
        dialled.addListener(result -> {
            if (result.isSuccess()) {
                link.sendRequest(encode(url, request), limitNanos, done);
            } else {
                done.failed(new ClusterException(Reason.IO, TlsFailure.text(result.cause())));
            }
        });
    }

    private void keep(Pool pool, HttpLink free) {
        Deque<HttpLink> links = idle.computeIfAbsent(pool, any -> new ArrayDeque<>());
        if (links.size() < MAX_IDLE) {
            links.add(free);
        }
    }

    private FullHttpRequest encode(URI url, PeerRequest request) {
        FullHttpRequest encoded = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(request.method()),
                request.path(),
                Unpooled.wrappedBuffer(request.body()));
        EtcdGreeting.addRequestHeaders(encoded.headers(), identity, ownUrls);
        encoded.headers().set(HttpHeaderNames.HOST, Dialler.authority(url));
        encoded.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        if (!request.contentType().isEmpty()) {
            encoded.headers().set(HttpHeaderNames.CONTENT_TYPE, request.contentType());
        }
        if (!request.authorization().isEmpty()) {
            encoded.headers().set(HttpHeaderNames.AUTHORIZATION, request.authorization());
        }
        return encoded;
    }
}
