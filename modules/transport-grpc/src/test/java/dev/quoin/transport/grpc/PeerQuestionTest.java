package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import dev.quoin.api.peer.Completion;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Http2Setup;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests peer RPCs against a server like etcd's, which has its own gRPC services on the peer port. */
final class PeerQuestionTest {
    private static final Duration IDLE = Duration.ofMinutes(1);

    @Test
    void distinguishesUnsupportedRpcFromRefusal() throws Exception {
        try (EventLoops loops = new EventLoops("etcd", 1, true);
                TestMember member = new TestMember()) {
            Channel etcd = new ServerBootstrap()
                    .group(loops.group())
                    .channelFactory(loops.tcp())
                    .childHandler(new Connections())
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            CompletableFuture<Reason> failure = new CompletableFuture<>();
            Completion<byte[]> done = new Completion<>() {
                @Override
                public void done(byte[] response) {
                    failure.completeExceptionally(new AssertionError("a response"));
                }

                @Override
                public void failed(ClusterException cause) {
                    failure.complete(cause.reason());
                }
            };
            member.transport.call(
                    TestMember.url((InetSocketAddress) etcd.localAddress()), "members", new byte[0], done);
            assertThat(failure.get(30, TimeUnit.SECONDS)).isEqualTo(Reason.UNSUPPORTED);
        }
    }

    private static final class Connections extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel connection) {
            Http2Setup.server(connection, IDLE, new Streams(), failure -> {});
        }
    }

    private static final class Streams extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel stream) {
            stream.pipeline().addLast(new Stream());
        }
    }

    private static final class Stream extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (frame instanceof Http2HeadersFrame) {
                Grpc.Ending unknown = new Grpc.Ending(Grpc.Ending.UNIMPLEMENTED, "unknown service", "");
                context.writeAndFlush(new DefaultHttp2HeadersFrame(Grpc.ending(unknown, false), true));
            }
            ReferenceCountUtil.release(frame);
        }
    }
}
