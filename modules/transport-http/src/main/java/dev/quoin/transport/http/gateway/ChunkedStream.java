package dev.quoin.transport.http.gateway;

import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.MethodKind;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.transport.http.json.JsonException;
import dev.quoin.transport.http.json.RequestJson;
import dev.quoin.transport.http.json.ValueSplitter;
import dev.quoin.transport.http.wire.Exchange;
import dev.quoin.transport.http.wire.RequestBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import java.io.StringReader;

/**
 * A stream in one HTTP exchange: the request body is a sequence of JSON objects, and each response is one line. Event
 * loop only.
 *
 * <p>Each response is also one HTTP chunk, as in etcd, because clients such as etcd3gw parse each chunk by itself.
 */
final class ChunkedStream implements RequestBody, StreamSink {
    private final Exchange exchange;
    private final CallHead head;
    private final boolean onlyOne;
    private final boolean hasChunks;
    private final ValueSplitter splitter;
    private final StreamCall call;
    private int requests;

    private ChunkedStream(Exchange exchange, CallHead head, boolean onlyOne, int maxBytes) {
        this.exchange = exchange;
        this.head = head;
        this.onlyOne = onlyOne;
        hasChunks = exchange.hasChunks();
        splitter = new ValueSplitter(maxBytes);
        call = new StreamCall(head, this);
    }

    static RequestBody open(Exchange exchange, CallHead head, ApiMethod.Streaming method, int maxBytes) {
        boolean onlyOne = method.kind() == MethodKind.SERVER_STREAM;
        ChunkedStream stream = new ChunkedStream(exchange, head, onlyOne, maxBytes);
        stream.call.open(method.handler());
        return stream;
    }

    // ---- requests

    @Override
    public void part(ByteBuf bytes) {
        try {
            splitter.add(bytes, this::request);
            call.hold(splitter.size());
        } catch (JsonException e) {
            call.endFromOutside(StatusCode.INVALID_ARGUMENT, "Failed to decode request: " + e.getMessage());
        }
    }

    private void request(String json) throws JsonException {
        if (!onlyOne || requests == 0) {
            requests++;
            call.received(
                    RequestJson.encode(new StringReader(json), head.method().request()));
        }
    }

    @Override
    public void end() {
        if (splitter.isInside()) {
            call.endFromOutside(StatusCode.INVALID_ARGUMENT, "Failed to decode request: unexpected EOF");
            return;
        }
        if (onlyOne && requests == 0) {
            call.received(new byte[0]);
        }
        call.halfClosed();
    }

    @Override
    public void broken() {
        call.broken();
    }

    @Override
    public boolean isBounded() {
        return false;
    }

    // ---- responses

    @Override
    public boolean needsLength() {
        return hasChunks;
    }

    @Override
    public void announce(long length) {
        begin();
        exchange.beginChunk(length + "\n".length());
    }

    @Override
    public ChannelFuture send(ByteBuf json, boolean first, boolean last) {
        begin();
        return exchange.write(last ? json.writeByte('\n') : json);
    }

    private void begin() {
        if (!exchange.hasBegun()) {
            exchange.addHeader("Grpc-Metadata-Content-Type", "application/grpc");
            exchange.begin(200, Gateway.JSON);
        }
    }

    @Override
    public void end(StatusCode code, String message) {
        String error = "{\"error\":" + ErrorJson.of(code, message) + "}";
        if (code != StatusCode.OK && !exchange.hasBegun()) {
            exchange.respond(HttpStatus.of(code), Gateway.JSON, error + "\n");
            return;
        }
        begin();
        if (code != StatusCode.OK) {
            exchange.write(ByteBufUtil.writeUtf8(exchange.connection().channel().alloc(), error + "\n"));
        }
        exchange.end();
    }

    @Override
    public void setReading(boolean reading) {
        exchange.connection().channel().config().setAutoRead(reading);
    }
}
