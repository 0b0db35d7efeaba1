package dev.quoin.benchmarks.http2;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens connections on a few event loops. */
public final class GrpcConnector implements AutoCloseable {
    private static final int CONNECT_MILLIS = (int) Duration.ofSeconds(5).toMillis();

    private final EventLoopGroup loops;
    private final Class<? extends Channel> channelType;
    private volatile String token = "";
    private volatile @Nullable SslContext tls;

    /** Creates a connector with the given number of event loop threads. */
    public GrpcConnector(int threads) {
        boolean epoll = Epoll.isAvailable();
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        loops = new MultiThreadIoEventLoopGroup(threads, io);
        channelType = epoll ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Sets the authentication token for new connections. An empty string means no authentication. */
    public void token(String ofUser) {
        token = ofUser;
    }

    /** Enables or disables TLS for new connections. Server certificates are not verified. */
    public void tls(boolean on) throws SSLException {
        tls = on ? clientTls().build() : null;
    }

    /** Enables TLS with a client certificate for new connections. Server certificates are not verified. */
    public void tls(Path certificate, Path key) throws SSLException {
        tls = clientTls().keyManager(certificate.toFile(), key.toFile()).build();
    }

    private static SslContextBuilder clientTls() {
        return SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm("")
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        "h2"));
    }

    /** Connects to a resolved address. The future completes when the server's HTTP/2 settings arrive. */
    public CompletableFuture<GrpcConnection> connect(InetSocketAddress address) {
        CompletableFuture<GrpcConnection> ready = new CompletableFuture<>();
        String authority = address.getHostString() + ":" + address.getPort();
        ChannelFuture connecting = new Bootstrap()
                .group(loops)
                .channel(channelType)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(handlers(new GrpcConnection(authority, token, ready)))
                .connect(address);
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                ready.completeExceptionally(done.cause());
            }
        });
        return ready.orTimeout(2L * CONNECT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private ChannelHandler handlers(GrpcConnection connection) {
        SslContext encryption = tls;
        return encryption == null
                ? connection
                : new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(encryption.newHandler(channel.alloc()), connection);
                    }
                };
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
