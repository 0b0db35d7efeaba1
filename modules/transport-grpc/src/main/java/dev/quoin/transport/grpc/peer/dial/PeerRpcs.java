package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.api.peer.MemberIdentity;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.concurrent.Future;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Sends RPCs to other members, reusing connections. Owned by one event loop; {@link #call} may be called on any thread.
 */
public final class PeerRpcs {
    private static final int MAX_CONNECTIONS = 64;
    private static final int MAX_UNDER_WAY = 4096;

    private final Dialler dialler;
    private final MemberIdentity identity;
    private final PeerSettings settings;
    private final int maxMessageBytes;
    private final EventLoop loop;
    private final ToLongFunction<URI> owners;
    private final Map<Long, RemotePeer> peers;
    private final Predicate<URI> permitsReverse;
    private final Map<Route, Future<Channel>> connections = new HashMap<>();
    private int underWay;

    /**
     * The key of a connection. It includes the member, because a URL can pass to another member.
     *
     * @param reverse the member that dials back, or null for a dialed connection
     */
    private record Route(URI url, @Nullable RemotePeer reverse) {}

    /**
     * Creates a client without connections.
     *
     * @param owners returns the ID of the member at a URL, or 0
     * @param peers the transport's current peers, by member ID
     * @param permitsReverse tests whether a URL's RPCs may use a reverse connection
     */
    public PeerRpcs(
            Dialler dialler,
            MemberIdentity identity,
            PeerSettings settings,
            int maxMessageBytes,
            EventLoop loop,
            ToLongFunction<URI> owners,
            Map<Long, RemotePeer> peers,
            Predicate<URI> permitsReverse) {
        this.permitsReverse = permitsReverse;
        this.owners = owners;
        this.peers = peers;
        this.dialler = dialler;
        this.identity = identity;
        this.settings = settings;
        this.maxMessageBytes = maxMessageBytes;
        this.loop = loop;
    }

    public void call(URI url, String method, byte[] request, Completion<byte[]> done) {
        loop.execute(() -> begin(url, method, request, done));
    }

    private void begin(URI url, String method, byte[] request, Completion<byte[]> done) {
        if (underWay >= MAX_UNDER_WAY) {
            done.failed(new ClusterException(Reason.OVERLOADED, "too many RPCs to other members are pending"));
            return;
        }
        underWay++;
        PeerRpc rpc = new PeerRpc(url, request, done);
        rpc.timer = loop.schedule(rpc::tooLate, settings.callTimeout().toNanos(), TimeUnit.NANOSECONDS);
        long receiver = owners.applyAsLong(url);
        RemotePeer owner = peers.get(receiver);
        Route route = new Route(url, owner != null && owner.needsReverse() && permitsReverse.test(url) ? owner : null);
        Future<Channel> connection = connection(route, owner);
        connection.addListener(dialled -> {
            if (dialled.isSuccess()) {
                rpc.open(
                        connection.getNow(),
                        Grpc.CALL + method,
                        Hello.of(identity.clusterId(), identity.memberId(), receiver),
                        settings.callTimeout());
            } else {
                connections.remove(route, connection);
                rpc.broke(TlsFailure.text(dialled.cause()));
            }
        });
    }

    private Future<Channel> connection(Route route, @Nullable RemotePeer owner) {
        Future<Channel> known = connections.get(route);
        if (known != null && (!known.isSuccess() || known.getNow().isActive())) {
            return known;
        }
        if (connections.size() >= MAX_CONNECTIONS) {
            connections
                    .values()
                    .forEach(old -> old.addListener(open -> {
                        if (open.isSuccess()) {
                            ((Channel) open.getNow()).close();
                        }
                    }));
            connections.clear();
        }
        Future<Channel> dialled;
        if (route.reverse != null) {
            dialled = route.reverse.reverse(route.url);
        } else {
            dialled = owner == null ? dialler.dial(route.url, loop) : owner.dial(route.url);
        }
        connections.put(route, dialled);
        return dialled;
    }

    /** One outbound RPC. */
    private final class PeerRpc extends ClientStream {
        private final byte[] request;
        private final Completion<byte[]> done;
        private byte @Nullable [] response;
        private java.util.concurrent.@Nullable ScheduledFuture<?> timer;
        private @Nullable Channel stream;
        private boolean over;

        PeerRpc(URI url, byte[] request, Completion<byte[]> done) {
            super(url, maxMessageBytes);
            this.request = request;
            this.done = done;
        }

        @Override
        void accepted(Channel opened, Http2Headers headers) {
            stream = opened;
            if (!over) {
                opened.writeAndFlush(new DefaultHttp2DataFrame(Grpc.frame(opened.alloc(), request), true));
            }
        }

        @Override
        protected void message(ChannelHandlerContext context, byte[] message) {
            response = message;
        }

        @Override
        void ended(Grpc.Ending ending) {
            byte[] said = response;
            if (ending.code() == 0 && said != null) {
                finish(() -> done.done(said));
            } else {
                finish(() -> done.failed(new ClusterException(reason(ending), ending.message())));
            }
        }

        @Override
        void broke(String why) {
            finish(() -> done.failed(new ClusterException(Reason.IO, "cannot send request to " + url() + ": " + why)));
        }

        void tooLate() {
            finish(() -> done.failed(new ClusterException(Reason.TIMEOUT, url() + " did not respond in time")));
            if (stream != null) {
                stream.close();
            }
        }

        private void finish(Runnable how) {
            if (over) {
                return;
            }
            over = true;
            underWay--;
            if (timer != null) {
                timer.cancel(false);
            }
            how.run();
        }
    }

    /**
     * Maps a final gRPC status to a failure reason. A Quoin member always includes a reason when it refuses a call.
     * etcd's gRPC server never includes one.
     */
    private static Reason reason(Grpc.Ending ending) {
        if (ending.code() == Grpc.Ending.UNIMPLEMENTED && ending.reason().isEmpty()) {
            return Reason.UNSUPPORTED;
        }
        try {
            return Reason.valueOf(ending.reason());
        } catch (IllegalArgumentException e) {
            return Reason.REJECTED;
        }
    }
}
