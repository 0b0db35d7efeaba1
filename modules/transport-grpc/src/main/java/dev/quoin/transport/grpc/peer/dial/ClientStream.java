package dev.quoin.transport.grpc.peer.dial;

import dev.quoin.api.transport.ListenUrl;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.transport.grpc.peer.stream.Grpc;
import dev.quoin.transport.grpc.peer.stream.Hello;
import dev.quoin.transport.grpc.peer.stream.StreamEnd;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The client end of a peer stream. Owned by the connection's event loop. */
abstract class ClientStream extends StreamEnd {
    private static final WriteBufferWaterMark OUTPUT = new WriteBufferWaterMark(512 << 10, 1 << 20);

    /** Present on a connection on which the peer has responded to a stream. */
    static final AttributeKey<Boolean> RESPONDED = AttributeKey.valueOf(ClientStream.class, "responded");

    private final URI url;
    private Grpc.@Nullable Ending ending;
    private @Nullable ScheduledFuture<?> limit;
    private boolean begun;
    private boolean over;

    ClientStream(URI url, int maxBytes) {
        super(maxBytes);
        this.url = url;
    }

    /** Called when the peer accepts the stream, with its response headers. */
    abstract void accepted(Channel stream, Http2Headers response);

    /** Called when the peer ends or refuses the stream. */
    abstract void ended(Grpc.Ending ending);

    /** Opens the stream with these headers. Event loop only. */
    final void open(Channel connection, String path, Hello hello, Duration acceptWithin) {
        limit = connection
                .eventLoop()
                .schedule(() -> tooLate(connection), acceptWithin.toNanos(), TimeUnit.NANOSECONDS);
        new Http2StreamChannelBootstrap(connection)
                .option(ChannelOption.ALLOCATOR, connection.alloc())
                .handler(this)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, OUTPUT)
                .open()
                .addListener(opened -> {
                    if (opened.isSuccess()) {
                        Channel stream = (Channel) opened.getNow();
                        Http2Headers headers = Hello.withGreeting(
                                hello.headers(path, Dialler.authority(url), ListenUrl.isTls(url)), greeting());
                        stream.writeAndFlush(new DefaultHttp2HeadersFrame(headers));
                    } else {
                        fail(TlsFailure.text(opened.cause()));
                    }
                });
    }

    /** Returns the handler's greeting for the request. */
    byte[] greeting() {
        return new byte[0];
    }

    /** Called with a response that ends the stream without having accepted it. */
    void refused(Http2Headers response) {}

    private void tooLate(Channel connection) {
        if (!begun) {
            fail("timed out waiting for a response");
            connection.close();
        }
    }

    private void fail(String why) {
        end();
        broken(why);
    }

    final URI url() {
        return url;
    }

    @Override
    protected final void headers(ChannelHandlerContext context, Http2Headers headers) {
        boolean first = !begun;
        context.channel().parent().attr(RESPONDED).set(true);
        begun();
        Grpc.Ending last = Grpc.endingIn(headers);
        if (last != null) {
            ending = last;
            if (first) {
                refused(headers);
            }
        } else if (first) {
            accepted(context.channel(), headers);
        }
    }

    private void begun() {
        begun = true;
        ScheduledFuture<?> pending = limit;
        if (pending != null) {
            pending.cancel(false);
        }
    }

    @Override
    protected final void finished(ChannelHandlerContext context) {
        Grpc.Ending last = ending;
        if (!over) {
            over = true;
            ended(last == null ? new Grpc.Ending(Grpc.Ending.INTERNAL, "the stream ended without a status", "") : last);
        }
    }

    @Override
    protected final void broken(String why) {
        begun();
        if (!over) {
            over = true;
            broke(why);
        }
    }

    /** Called if the stream breaks before the peer ends it: at most once, and never after {@link #ended}. */
    abstract void broke(String why);
}
