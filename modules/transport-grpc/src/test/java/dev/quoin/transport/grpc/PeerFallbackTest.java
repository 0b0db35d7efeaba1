package dev.quoin.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.net.loop.EventLoops;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Http2Setup;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests the fallback to HTTP/2 behind a proxy that supports only HTTP/2. The proxy forwards the handshake, so the
 * members agree on plain framing, but the proxy cannot carry it.
 */
final class PeerFallbackTest {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(30);

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @Test
    void keepsHttp2FramingIfPeerDoesNotSwitch() throws Exception {
        try (EventLoops loops = new EventLoops("proxy", 1, true);
                TestMember member = new TestMember()) {
            Channel proxy = new ServerBootstrap()
                    .group(loops.group())
                    .channelFactory(loops.tcp())
                    .childHandler(new Connections())
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel();
            member.transport.setPeer(2, List.of(TestMember.url((InetSocketAddress) proxy.localAddress())));
            long begin = System.nanoTime();
            while (!member.transport.send(2, Lane.BULK, List.of("x".getBytes(StandardCharsets.UTF_8)))) {
                assertThat(System.nanoTime() - begin).isLessThan(TIMEOUT);
                Thread.onSpinWait();
            }
            String first = seen.poll(TIMEOUT, TimeUnit.NANOSECONDS);
            while (!"a message".equals(first)) {
                assertThat(first).isNotNull();
                first = seen.poll(TIMEOUT, TimeUnit.NANOSECONDS);
            }
        }
    }

    private final class Connections extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel connection) {
            Http2Setup.server(connection, IDLE, new Streams(), failure -> seen.add("no HTTP/2"));
        }
    }

    private final class Streams extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel stream) {
            stream.pipeline().addLast(new Stream());
        }
    }

    private final class Stream extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (frame instanceof Http2HeadersFrame headers) {
                var response = Grpc.accepted();
                context.writeAndFlush(new DefaultHttp2HeadersFrame(
                        Grpc.isPlain(headers.headers()) ? Grpc.setPlain(response) : response));
            } else if (frame instanceof Http2DataFrame) {
                seen.add("a message");
            }
            ReferenceCountUtil.release(frame);
        }
    }
}
