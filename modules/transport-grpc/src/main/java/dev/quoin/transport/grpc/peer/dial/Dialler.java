package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.net.protocol.ClosingAllocator;
import dev.quoin.net.tls.TlsContexts;
import dev.quoin.transport.grpc.peer.stream.Http2Setup;
import dev.quoin.transport.grpc.peer.stream.PeerSettings;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens connections to peer URLs. Host names are resolved on separate threads, because Java's lookup blocks.
 * Thread-safe.
 */
public final class Dialler implements AutoCloseable {
    static final List<String> HTTP2 = List.of("h2");
    private static final WriteBufferWaterMark OUTPUT = new WriteBufferWaterMark(1 << 20, 2 << 20);

    private final EventLoops loops;
    private final TlsContexts tls;
    private final PeerSettings settings;
    private final HostResolver resolver = HostResolver.ofSystem();

    private volatile boolean closed;

    public Dialler(EventLoops loops, TlsContexts tls, PeerSettings settings) {
        this.loops = loops;
        this.tls = tls;
        this.settings = settings;
    }

    TlsContexts tls() {
        return tls;
    }

    /** Opens an HTTP/2 connection. The promise completes on the event loop. */
    Promise<Channel> dial(URI url, EventLoop loop) {
        return dial(url, loop, () -> {});
    }

    /** Like {@link #dial(URI, EventLoop)}, and runs a task on the event loop after the host name has been resolved. */
    Promise<Channel> dial(URI url, EventLoop loop, Runnable resolved) {
        return dial(url, loop, HTTP2, channel -> Http2Setup.client(channel, settings.idleTimeout()), resolved);
    }

    /**
     * Opens a connection. The promise completes on the event loop.
     *
     * @param protocols the ALPN names to offer if the URL requires TLS
     * @param handlers adds the handlers to the pipeline, after TLS
     */
    public Promise<Channel> dial(URI url, EventLoop loop, List<String> protocols, Consumer<Channel> handlers) {
        return dial(url, loop, protocols, handlers, () -> {});
    }

    private Promise<Channel> dial(
            URI url, EventLoop loop, List<String> protocols, Consumer<Channel> handlers, Runnable resolved) {
        Promise<Channel> done = loop.newPromise();
        Setup setup = new Setup(url, protocols, handlers);
        if (isClosed(done)) {
            return done;
        }
        if (ListenUrl.isTls(url) && !tls.isConfigured()) {
            return done.setFailure(new IOException("no peer certificate is configured"));
        }
        if (ListenUrl.isUnix(url)) {
            connect(setup, unix(url), loop, done);
            return done;
        }
        var _ = resolver.resolve(UrlAuthority.host(url)).whenComplete((addresses, failure) -> {
            try {
                loop.execute(() -> {
                    if (failure != null) {
                        done.tryFailure(failure);
                    } else {
                        resolved.run();
                        connectToOne(setup, addresses, 0, loop, done);
                    }
                });
            } catch (RejectedExecutionException e) {
                // The transport has closed in the meantime, so this connection is no longer needed.
            }
        });
        return done;
    }

    /** Tries the addresses of a host in order. They share one dial timeout. */
    private void connectToOne(
            Setup setup, List<InetAddress> addresses, int next, EventLoop loop, Promise<Channel> done) {
        if (isClosed(done)) {
            return;
        }
        int millis = (int) Math.max(settings.dialTimeout().toMillis() / addresses.size(), 1);
        bootstrap(setup, loop)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
                .connect(new InetSocketAddress(addresses.get(next), UrlAuthority.port(setup.url)))
                .addListener((ChannelFutureListener) result -> {
                    if (result.isSuccess() || next + 1 == addresses.size() || done.isDone()) {
                        finish(result, done);
                    } else {
                        connectToOne(setup, addresses, next + 1, loop, done);
                    }
                });
    }

    /**
     * Checks whether the dialer is closed. If it is, fails the promise and returns true. An event loop still runs tasks
     * while it stops. Without this check, such a task could open a channel, and that channel would leak.
     */
    private boolean isClosed(Promise<Channel> done) {
        if (closed) {
            done.tryFailure(new IOException("the transport is closed"));
        }
        return closed;
    }

    private void connect(Setup setup, SocketAddress address, EventLoop loop, Promise<Channel> done) {
        ChannelFuture connected = bootstrap(setup, loop).connect(address);
        connected.addListener((ChannelFutureListener) result -> finish(result, done));
    }

    private static void finish(ChannelFuture connected, Promise<Channel> done) {
        if (!connected.isSuccess()) {
            done.tryFailure(connected.cause());
        } else if (isItself(connected.channel())) {
            connected.channel().close();
            done.tryFailure(new IOException("connection refused"));
        } else if (!done.trySuccess(connected.channel())) {
            connected.channel().close();
        }
    }

    /**
     * Detects a TCP self-connection. A self-connection occurs if the target port has no listener and the kernel happens
     * to choose that port as the source port. Such a connection would receive its own output, and would keep the target
     * member from binding the port.
     */
    private static boolean isItself(Channel channel) {
        return channel.localAddress() instanceof InetSocketAddress own && own.equals(channel.remoteAddress());
    }

    private Bootstrap bootstrap(Setup setup, EventLoop loop) {
        boolean unix = ListenUrl.isUnix(setup.url);
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        settings.dialTimeout().toMillis())
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, OUTPUT)
                .handler(setup);
        if (loops.isEpoll()) {
            bootstrap.channel(unix ? EpollDomainSocketChannel.class : EpollSocketChannel.class);
            if (!unix) {
                int millis = (int) settings.idleTimeout().toMillis();
                bootstrap.option(EpollChannelOption.TCP_USER_TIMEOUT, millis);
            }
        } else {
            bootstrap.channel(unix ? NioDomainSocketChannel.class : NioSocketChannel.class);
        }
        return unix ? bootstrap : bootstrap.option(ChannelOption.TCP_NODELAY, true);
    }

    private SocketAddress unix(URI url) {
        String path = ListenUrl.of(url).path();
        return loops.isEpoll() ? new DomainSocketAddress(path) : UnixDomainSocketAddress.of(Path.of(path));
    }

    /** Returns the value of the {@code :authority} header. */
    public static String authority(URI url) {
        return String.valueOf(url.getRawAuthority());
    }

    @Override
    public void close() {
        closed = true;
        resolver.close();
    }

    private final class Setup extends ChannelInitializer<Channel> {
        private final URI url;
        private final List<String> protocols;
        private final Consumer<Channel> handlers;

        Setup(URI url, List<String> protocols, Consumer<Channel> handlers) {
            this.url = url;
            this.protocols = protocols;
            this.handlers = handlers;
        }

        @Override
        protected void initChannel(Channel channel) throws IOException {
            if (closed) {
                channel.close();
            }
            ClosingAllocator.install(channel);
            if (ListenUrl.isTls(url)) {
                SslHandler handler = tls.dialling(channel, url, protocols);
                handler.setHandshakeTimeout(settings.dialTimeout().toNanos(), TimeUnit.NANOSECONDS);
                channel.pipeline().addLast(handler);
            }
            handlers.accept(channel);
        }
    }
}
