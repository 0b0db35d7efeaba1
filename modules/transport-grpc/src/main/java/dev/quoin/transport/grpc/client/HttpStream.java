package dev.quoin.transport.grpc.client;

import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.transport.grpc.http2.HeaderBlock;
import dev.quoin.transport.grpc.http2.Http2Connection;
import dev.quoin.transport.grpc.http2.Http2Stream;
import dev.quoin.transport.grpc.http2.RequestHeaders;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes a non-gRPC request to the HTTP protocol that serves the same port. The HTTP protocol receives the request on
 * an embedded channel. That channel looks like an HTTP/1.1 connection and carries no other request. Event loop only.
 */
final class HttpStream extends Http2Stream {
    /** The response bytes that may be queued before the inner channel becomes unwritable. */
    private static final long MAX_PENDING = 1 << 20;

    private static final byte[] NO_TRAILERS = {};
    private static final Set<String> OF_THE_CONNECTION =
            Set.of("connection", "keep-alive", "proxy-connection", "transfer-encoding", "upgrade");

    private final Connection outer;
    private final ConnectionProtocol http;
    private final RequestHeaders headers;
    private @Nullable EmbeddedChannel inner;
    private @Nullable ScheduledFuture<?> clock;
    private int held;
    private boolean complete;

    HttpStream(Http2Connection connection, int id, Connection outer, ConnectionProtocol http, RequestHeaders headers) {
        super(connection, id);
        this.outer = outer;
        this.http = http;
        this.headers = headers;
    }

    @Override
    protected void opened() {
        HttpRequest request;
        try {
            request = request();
        } catch (IllegalArgumentException e) {
            // A malformed request is an error of its stream only (RFC 9113, section 8.1.1).
            reset(Http2Error.PROTOCOL_ERROR);
            return;
        }
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected void handleOutboundMessage(Object message) {
                response(message);
            }
        };
        inner = channel;
        http.install(outer.inside(channel), Unpooled.EMPTY_BUFFER);
        // The channel carries HTTP objects, not bytes.
        channel.pipeline().remove(HttpServerCodec.class);
        // An embedded channel runs its timers only when polled.
        clock = outer.channel()
                .eventLoop()
                .scheduleWithFixedDelay(channel::runScheduledPendingTasks, 1, 1, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> gone());
        channel.writeInbound(request);
        if (hasRemoteEnded()) {
            endBody(channel);
        }
    }

    /** Ends the request, unless the HTTP protocol has refused it and closed the channel. */
    private static void endBody(EmbeddedChannel channel) {
        if (channel.isOpen()) {
            channel.writeInbound(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    /** Converts the headers. Throws {@link IllegalArgumentException} if HTTP/1.1's decoder would reject them. */
    private HttpRequest request() {
        String method = String.valueOf(headers.method());
        CharSequence path = headers.path();
        HttpRequest request = new DefaultHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.valueOf(method), path == null ? "" : path.toString());
        headers.each((name, value) -> {
            if (name.isEmpty() || name.charAt(0) != ':') {
                request.headers().add(name, value);
            }
        });
        CharSequence authority = headers.authority();
        if (authority != null) {
            request.headers().set(HttpHeaderNames.HOST, authority);
        }
        if (HttpUtil.getContentLength(request, 0L) < 0) {
            throw new IllegalArgumentException("negative content-length");
        }
        if (!hasRemoteEnded() && !request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)) {
            request.headers().set(HttpHeaderNames.TRANSFER_ENCODING, "chunked");
        }
        return request;
    }

    @Override
    protected void received(ByteBuf data, boolean last) {
        EmbeddedChannel channel = inner;
        if (channel == null || !channel.isOpen()) {
            consumed(data.readableBytes());
            return;
        }
        held += data.readableBytes();
        if (data.isReadable()) {
            channel.writeInbound(new DefaultHttpContent(data.retainedSlice()));
        }
        if (last) {
            endBody(channel);
        }
        releaseWindow();
    }

    /** Returns flow control credit to the client once the HTTP protocol is reading again. */
    private void releaseWindow() {
        EmbeddedChannel channel = inner;
        if (held > 0 && (channel == null || channel.config().isAutoRead())) {
            int dealtWith = held;
            held = 0;
            consumed(dealtWith);
        }
    }

    private void response(Object message) {
        try {
            if (isClosed()) {
                return;
            }
            if (message instanceof HttpResponse response) {
                sendHeaders(head(response));
            }
            if (message instanceof HttpContent content) {
                send(content.content().retain());
            }
            if (message instanceof LastHttpContent) {
                complete = true;
                sendTrailers(NO_TRAILERS);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
        writable(pendingBytes() < MAX_PENDING);
        releaseWindow();
    }

    private static byte[] head(HttpResponse response) {
        HeaderBlock block = new HeaderBlock().status(response.status().code());
        for (Map.Entry<String, String> header : response.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (!OF_THE_CONNECTION.contains(name)) {
                block.field(name, header.getValue());
            }
        }
        return block.build();
    }

    private void writable(boolean yes) {
        EmbeddedChannel channel = inner;
        if (channel != null && channel.isOpen()) {
            var waiting = channel.unsafe().outboundBuffer();
            if (waiting != null && waiting.getUserDefinedWritability(1) != yes) {
                waiting.setUserDefinedWritability(1, yes);
            }
        }
    }

    /** Called when the HTTP protocol closes its channel, possibly before the response is complete. */
    private void gone() {
        if (!isClosed() && !complete) {
            reset(Http2Error.CANCEL);
        }
    }

    @Override
    protected void drained() {
        writable(pendingBytes() < MAX_PENDING);
    }

    @Override
    protected void aborted() {}

    @Override
    protected void ended() {
        if (clock != null) {
            clock.cancel(false);
        }
        EmbeddedChannel channel = inner;
        if (channel != null) {
            channel.close();
        }
    }
}
