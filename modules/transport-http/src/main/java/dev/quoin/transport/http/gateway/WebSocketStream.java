package dev.quoin.transport.http.gateway;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.StreamHandler;
import dev.quoin.transport.http.json.JsonException;
import dev.quoin.transport.http.json.RequestJson;
import dev.quoin.transport.http.json.ValueSplitter;
import dev.quoin.transport.http.wire.Exchange;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.io.StringReader;
import org.jspecify.annotations.Nullable;

/**
 * A stream over WebSocket: requests are JSON objects within messages, and each response is one message. Event loop
 * only.
 *
 * <p>Each response is also one frame, as in etcd, because some clients parse each frame by itself.
 */
final class WebSocketStream extends SimpleChannelInboundHandler<WebSocketFrame> implements StreamSink {
    private static final String PROTOCOL = "Bearer";

    private final Channel channel;
    private final WebSocketWriter writer;
    /** False for the oldest draft of the protocol, whose text frames have no length. */
    private final boolean hasLengths;

    private final CallHead head;
    private final ValueSplitter splitter;
    private final StreamCall call;
    /** The bytes received since the last complete frame, except for the rest of the read that completed it. */
    private int undecoded;

    private WebSocketStream(Channel channel, WebSocketVersion version, CallHead head, int maxBytes) {
        this.channel = channel;
        this.head = head;
        writer = new WebSocketWriter(channel);
        hasLengths = version != WebSocketVersion.V00;
        splitter = new ValueSplitter(maxBytes);
        call = new StreamCall(head, this);
    }

    /** Returns true if the request asks for a WebSocket upgrade. */
    static boolean isRequested(Exchange exchange) {
        return exchange.method().equals("GET") && "websocket".equalsIgnoreCase(exchange.header("upgrade"));
    }

    /**
     * Returns the token from {@code Sec-WebSocket-Protocol: Bearer, TOKEN}, or null if there is none. The token uses
     * this header because a WebSocket client in a browser cannot set any other header.
     */
    static @Nullable String token(Exchange exchange) {
        String protocols = exchange.header("sec-websocket-protocol");
        return protocols != null && protocols.startsWith(PROTOCOL + ",")
                ? protocols.substring(PROTOCOL.length() + 1).strip()
                : null;
    }

    static void open(Exchange exchange, CallHead head, StreamHandler handler, int maxBytes) {
        HttpRequest request = exchange.request();
        FullHttpRequest whole = new DefaultFullHttpRequest(
                request.protocolVersion(), HttpMethod.GET, request.uri(), Unpooled.EMPTY_BUFFER);
        whole.headers().set(request.headers());
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory("", PROTOCOL, false, maxBytes).newHandshaker(whole);
        if (handshaker == null) {
            exchange.addHeader("Sec-WebSocket-Version", "13");
            exchange.refuse(426, "only WebSocket version 13 is supported");
            return;
        }
        Channel channel = exchange.connection().channel();
        WebSocketStream stream = new WebSocketStream(channel, handshaker.version(), head, maxBytes);
        try {
            handshaker.handshake(channel, whole);
        } catch (RuntimeException e) {
            exchange.closeAfterResponse();
            exchange.refuse(400, "not a WebSocket handshake: " + e.getMessage());
            return;
        }
        exchange.owner().handOver();
        channel.pipeline().addLast("websocket", stream);
        channel.pipeline().addBefore("wsdecoder", "undecoded", stream.new Undecoded());
        channel.pipeline().remove(exchange.owner());
        stream.call.open(handler);
    }

    // ---- requests

    /** Charges the bytes of an incomplete frame, which the decoder keeps. */
    private final class Undecoded extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            undecoded += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
            context.fireChannelRead(message);
            call.hold(splitter.size() + undecoded);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, WebSocketFrame frame) {
        undecoded = 0;
        switch (frame) {
            case PingWebSocketFrame ping -> writer.pong(ping.content());
            case CloseWebSocketFrame close -> {
                call.halfClosed();
                writer.close(close.retain());
            }
            case PongWebSocketFrame pong -> {}
            case WebSocketFrame data -> requests(data);
        }
    }

    private void requests(WebSocketFrame data) {
        try {
            splitter.add(
                    data.content(),
                    json -> call.received(RequestJson.encode(
                            new StringReader(json), head.method().request())));
        } catch (JsonException e) {
            call.endFromOutside(StatusCode.INVALID_ARGUMENT, "Failed to decode request: " + e.getMessage());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        call.broken();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    // ---- responses

    @Override
    public boolean needsLength() {
        return hasLengths;
    }

    @Override
    public void announce(long length) {
        writer.beginFrame(length);
    }

    @Override
    public ChannelFuture send(ByteBuf json, boolean first, boolean last) {
        return writer.text(json, first, last);
    }

    @Override
    public void end(StatusCode code, String message) {
        if (code != StatusCode.OK) {
            channel.writeAndFlush(new TextWebSocketFrame("{\"error\":" + ErrorJson.of(code, message) + "}"));
        }
        writer.close(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
    }

    @Override
    public void setReading(boolean reading) {
        channel.config().setAutoRead(reading);
    }
}
