package dev.quoin.tests.harness;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A raw gRPC client with one connection and no retries, defaults or load balancing. Responses are delivered on the
 * connection's thread, which must not be blocked.
 */
public final class ApiClient implements AutoCloseable {

    private static final int LARGEST_MESSAGE = 512 << 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ManagedChannel connection;
    private final Channel channel;
    private final Duration timeout;
    private final @Nullable EventLoopGroup ownLoop;

    public ApiClient(Ports ports) {
        this(ports, TIMEOUT);
    }

    /** @param timeout the deadline for each call, after which it fails with DEADLINE_EXCEEDED */
    public ApiClient(Ports ports, Duration timeout) {
        this(builder(ports).usePlaintext(), timeout, null);
    }

    /** Connects to a host other than {@code 127.0.0.1}, such as a server in another network namespace. */
    public ApiClient(String host, Ports ports, Duration timeout) {
        this(builder(host, ports).usePlaintext(), timeout, null);
    }

    /** Connects over TLS. The server certificate must be valid for {@code 127.0.0.1}. */
    public ApiClient(Ports ports, Duration timeout, SslContext tls) {
        this(builder(ports).sslContext(tls), timeout, null);
    }

    /** Connects over TLS to a host for which the server certificate is valid. */
    public ApiClient(String host, Ports ports, Duration timeout, SslContext tls) {
        this(builder(host, ports).sslContext(tls), timeout, null);
    }

    private ApiClient(NettyChannelBuilder builder, Duration timeout, @Nullable EventLoopGroup ownLoop) {
        this.timeout = timeout;
        this.ownLoop = ownLoop;
        this.connection = builder.build();
        this.channel = connection;
    }

    /**
     * Creates a client with its own event loop. By contrast, clients that are created with a constructor share threads,
     * so they can delay each other.
     */
    public static ApiClient withOwnEventLoop(Ports ports, Duration timeout) {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        NettyChannelBuilder builder =
                builder(ports).usePlaintext().eventLoopGroup(loop).channelType(NioSocketChannel.class);
        return new ApiClient(builder, timeout, loop);
    }

    private static NettyChannelBuilder builder(Ports ports) {
        return builder("127.0.0.1", ports);
    }

    private static NettyChannelBuilder builder(String host, Ports ports) {
        return NettyChannelBuilder.forAddress(host, ports.client())
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(LARGEST_MESSAGE);
    }

    private ApiClient(ApiClient other, Channel channel, Duration timeout) {
        this.timeout = timeout;
        this.ownLoop = null;
        this.connection = other.connection;
        this.channel = channel;
    }

    /** Returns a client that shares this connection and adds metadata to every call. */
    public ApiClient with(Metadata metadata) {
        return new ApiClient(
                this,
                ClientInterceptors.intercept(connection, MetadataUtils.newAttachHeadersInterceptor(metadata)),
                timeout);
    }

    /** Returns a view of this connection that a member treats as etcd's Go client. */
    public ApiClient asGoClient() {
        Metadata metadata = new Metadata();
        metadata.put(Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER), "3.7");
        return new ApiClient(
                this,
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(metadata)),
                timeout);
    }

    /** Returns a client that shares this connection and has another deadline for each call. */
    public ApiClient within(Duration deadline) {
        return new ApiClient(this, channel, deadline);
    }

    /**
     * Calls a unary method.
     *
     * @throws io.grpc.StatusRuntimeException if the call fails
     */
    public <R extends Message> R call(EtcdMethods method, Message request, Class<R> response) {
        return response.cast(ClientCalls.blockingUnaryCall(channel, descriptor(method), options(), request));
    }

    /**
     * Calls a unary method with a request that is already encoded.
     *
     * @throws io.grpc.StatusRuntimeException if the call fails
     */
    public Message callEncoded(EtcdMethods method, byte[] request) {
        MethodDescriptor<Message, Message> parsed = descriptor(method);
        MethodDescriptor<InputStream, Message> raw = parsed.toBuilder(new Unchanged(), parsed.getResponseMarshaller())
                .build();
        return ClientCalls.blockingUnaryCall(channel, raw, options(), new ByteArrayInputStream(request));
    }

    private static final class Unchanged implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream value) {
            return value;
        }

        @Override
        public InputStream parse(InputStream stream) {
            return stream;
        }
    }

    /** Calls a unary method asynchronously. */
    public CompletableFuture<Message> callAsync(EtcdMethods method, Message request) {
        CompletableFuture<Message> response = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(channel.newCall(descriptor(method), options()), request, new StreamObserver<>() {
            @Override
            public void onNext(Message message) {
                response.complete(message);
            }

            @Override
            public void onError(Throwable error) {
                response.completeExceptionally(error);
            }

            @Override
            public void onCompleted() {
                // onNext has already delivered the response.
            }
        });
        return response;
    }

    /** Calls a server-streaming method and collects the responses. */
    public <R extends Message> List<R> collect(EtcdMethods method, Message request, Class<R> response) {
        List<R> all = new ArrayList<>();
        ClientCalls.blockingServerStreamingCall(channel, descriptor(method), options(), request)
                .forEachRemaining(message -> all.add(response.cast(message)));
        return all;
    }

    /**
     * Opens a bidirectional stream that delivers responses as they arrive, without backpressure.
     *
     * @return the observer to send requests to
     */
    public StreamObserver<Message> open(EtcdMethods method, StreamObserver<Message> responses) {
        return ClientCalls.asyncBidiStreamingCall(channel.newCall(descriptor(method), CallOptions.DEFAULT), responses);
    }

    /** Opens a bidirectional stream. */
    public ApiStream open(EtcdMethods method) {
        return new ApiStream(channel.newCall(descriptor(method), CallOptions.DEFAULT));
    }

    @Override
    public void close() {
        connection.shutdownNow();
        if (ownLoop != null) {
            ownLoop.shutdownGracefully();
        }
    }

    private CallOptions options() {
        return CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static MethodDescriptor<Message, Message> descriptor(EtcdMethods method) {
        return MethodDescriptor.<Message, Message>newBuilder()
                .setType(type(method.kind()))
                .setFullMethodName(method.path().substring(1))
                .setRequestMarshaller(ProtoUtils.marshaller(method.request()))
                .setResponseMarshaller(ProtoUtils.marshaller(method.response()))
                .build();
    }

    private static MethodDescriptor.MethodType type(MethodKind kind) {
        return switch (kind) {
            case UNARY -> MethodDescriptor.MethodType.UNARY;
            case SERVER_STREAM -> MethodDescriptor.MethodType.SERVER_STREAMING;
            case CLIENT_STREAM -> MethodDescriptor.MethodType.CLIENT_STREAMING;
            case BIDIRECTIONAL -> MethodDescriptor.MethodType.BIDI_STREAMING;
        };
    }
}
