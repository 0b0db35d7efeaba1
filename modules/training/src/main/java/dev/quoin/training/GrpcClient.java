package dev.quoin.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.method.MethodKind;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes sequential gRPC calls on one connection. This class uses Netty's HTTP/2 client instead of grpc-java. Every
 * distribution that serves gRPC contains Netty's client, but grpc-java ships only with quoinctl.
 */
final class GrpcClient implements AutoCloseable {
    private static final EventLoopGroup LOOP = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    /**
     * The user agent header. Most clients send Huffman-coded headers, so the training should send one too. The value is
     * long because Netty uses Huffman coding only for values of 512 bytes or more.
     */
    private static final String AGENT = "training".repeat(64);

    private final Member member;
    private final Channel connection;

    GrpcClient(Member member) throws IOException {
        this.member = member;
        Tls tls = member.tls();
        ChannelFuture connecting = new Bootstrap()
                .group(LOOP)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        if (tls != null) {
                            channel.pipeline().addLast(tls.handler(channel, member.tlsPort()));
                        }
                        channel.pipeline()
                                .addLast(Http2FrameCodecBuilder.forClient().build())
                                .addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()))
                                .addLast(new GrpcResponseHandler.CloseOnError());
                    }
                })
                .connect(Member.HOST, tls == null ? member.port() : member.tlsPort());
        await(connecting);
        connection = connecting.channel();
    }

    /** Retries a call until it succeeds, because a busy machine causes elections and timeouts. */
    ByteString call(EtcdMethods method, Message request) throws IOException {
        List<ByteString> answers = new ArrayList<>();
        member.child().await("answer " + method.path(), () -> {
            attempt(method, request).ifPresent(answers::add);
            return !answers.isEmpty();
        });
        return answers.getFirst();
    }

    /** Returns the response, or empty if the call is rejected. A stream is canceled after its first response. */
    Optional<ByteString> attempt(EtcdMethods method, Message request) throws IOException {
        GrpcResponseHandler response = new GrpcResponseHandler(method.kind() == MethodKind.UNARY);
        send(method, request, response);
        return await(response.message());
    }

    /** Opens a stream that lasts as long as the connection. Netty discards its responses. */
    void subscribe(EtcdMethods method, Message request) throws IOException {
        send(method, request, new GrpcResponseHandler.CloseOnError());
    }

    private void send(EtcdMethods method, Message request, ChannelHandler response) throws IOException {
        Http2Headers headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme(member.tls() == null ? "http" : "https")
                .path(method.path())
                .authority(Member.HOST)
                .add("content-type", "application/grpc")
                .add("te", "trailers")
                .add("user-agent", AGENT)
                .add("grpc-timeout", "60S");
        ByteBuf message = Unpooled.buffer()
                .writeBoolean(false)
                .writeInt(request.getSerializedSize())
                .writeBytes(request.toByteArray());
        Channel stream = await(
                new Http2StreamChannelBootstrap(connection).handler(response).open());
        var _ = stream.write(new DefaultHttp2HeadersFrame(headers));
        var _ = stream.writeAndFlush(new DefaultHttp2DataFrame(message, method.kind() == MethodKind.UNARY));
    }

    private <T> T await(Future<T> step) throws IOException {
        try {
            return step.get(PollingWait.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new IOException(member.child().output() + "make-cache: a call over gRPC failed: " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        await(connection.close());
    }
}
