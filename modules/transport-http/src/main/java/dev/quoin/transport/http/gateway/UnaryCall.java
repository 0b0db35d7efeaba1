package dev.quoin.transport.http.gateway;

import com.google.protobuf.Message;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.api.transport.UnaryHandler;
import dev.quoin.transport.http.json.JsonException;
import dev.quoin.transport.http.json.RequestJson;
import dev.quoin.transport.http.wire.Exchange;
import dev.quoin.transport.http.wire.RequestBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request and one response. Any thread may send the response or close the call, but only one at a time.
 * Everything else runs on the event loop.
 */
final class UnaryCall extends HttpCall implements RequestBody, Runnable {
    /** A larger body is parsed incrementally instead of being decoded into one string. */
    private static final int SMALL = 8 << 10;

    private final Exchange exchange;
    private final UnaryHandler handler;
    private final int maxBytes;
    private final ResponseMemory.Share memory;
    private long allocated;
    /** The request body. It is off-heap so that clients cannot cause garbage collection load with large bodies. */
    private @Nullable ByteBuf body;

    private boolean over;

    /**
     * True while the response is being converted to JSON. During that time, the response's memory counts against the
     * budget, even if the client disconnects.
     */
    private boolean converting;

    // Owned by the responding thread until the response is handed to the event loop.
    private @Nullable ByteBuffer response;
    private StatusCode code = StatusCode.OK;
    private String text = "";
    private boolean responded;

    UnaryCall(Exchange exchange, CallHead head, UnaryHandler handler, int maxBytes, ResponseMemory.Share memory) {
        super(head);
        this.exchange = exchange;
        this.handler = handler;
        this.maxBytes = maxBytes;
        this.memory = memory;
        watchDeadline();
    }

    // ---- the request

    @Override
    public void part(ByteBuf bytes) {
        if (over) {
            return;
        }
        int size = bodySize() + bytes.readableBytes();
        if (size > maxBytes) {
            over = true;
            release();
            exchange.respond(
                    413, Gateway.JSON, ErrorJson.of(StatusCode.RESOURCE_EXHAUSTED, Gateway.tooLarge(maxBytes)));
            return;
        }
        if (!head().held().holdOrRelease(size)) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, CallHead.TOO_MUCH_HELD);
            return;
        }
        if (body == null) {
            body = exchange.connection().channel().alloc().directBuffer(bytes.readableBytes());
        }
        body.writeBytes(bytes);
    }

    private int bodySize() {
        return body == null ? 0 : body.readableBytes();
    }

    @Override
    void dropRequest() {
        super.dropRequest();
        if (body != null) {
            body.release();
            body = null;
        }
    }

    @Override
    public void end() {
        if (over) {
            return;
        }
        Message request;
        try {
            request = RequestJson.read(json(), head().method().request());
        } catch (JsonException e) {
            endFromOutside(StatusCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            return;
        }
        dropRequest();
        String wrong = head().checkSize(request.getSerializedSize());
        if (wrong != null) {
            endFromOutside(StatusCode.RESOURCE_EXHAUSTED, wrong);
            return;
        }
        try {
            handler.handle(this, ByteBuffer.wrap(request.toByteArray()));
        } catch (RuntimeException | Error e) {
            handlerFailed(e);
        }
    }

    private Reader json() {
        if (body == null) {
            return Reader.nullReader();
        }
        return body.readableBytes() <= SMALL
                ? new StringReader(body.toString(StandardCharsets.UTF_8))
                : new InputStreamReader(new ByteBufInputStream(body), StandardCharsets.UTF_8);
    }

    @Override
    public void broken() {
        if (!over) {
            over = true;
            setCancelled();
            release();
            if (!converting) {
                memory.end();
            }
        }
    }

    @Override
    void endFromOutside(StatusCode outer, String message) {
        // Release the memory even if the client has disconnected. After a failed conversion, nothing else releases it.
        memory.end();
        if (!over) {
            over = true;
            setCancelled();
            release();
            ErrorJson.respond(exchange, outer, message);
        }
    }

    // ---- the response

    @Override
    public ByteBuffer allocate(int size) {
        allocated += size;
        take(allocated);
        return super.allocate(size);
    }

    private void take(long bytes) {
        if (!memory.take(bytes)) {
            setCancelled();
            queue().execute(() -> endFromOutside(StatusCode.RESOURCE_EXHAUSTED, CallHead.TOO_MUCH_HELD));
        }
    }

    @Override
    public void send(ByteBuffer message) {
        take(message.remaining());
        if (responded || isCancelled()) {
            return;
        }
        if (response != null) {
            throw new IllegalStateException("a second response to " + method());
        }
        response = message;
    }

    @Override
    public void close(StatusCode status, String message) {
        if (responded) {
            return;
        }
        responded = true;
        code = status;
        text = message;
        if (queue().isCurrent()) {
            run();
        } else {
            queue().execute(this);
        }
    }

    /** Sends the response. Runs on the event loop. */
    @Override
    public void run() {
        if (over) {
            return;
        }
        release();
        ByteBuffer message = response;
        response = null;
        if (code != StatusCode.OK || message == null) {
            over = true;
            ErrorJson.respond(exchange, code, text);
            exchange.whenSent(memory::end);
        } else {
            converting = true;
            convert(message, json -> json.getBytes(StandardCharsets.UTF_8), this::respond);
        }
    }

    private void respond(byte[] json) {
        converting = false;
        if (over) {
            memory.end();
            return;
        }
        over = true;
        exchange.addHeader("Grpc-Metadata-Content-Type", "application/grpc");
        exchange.respond(200, Gateway.JSON, Unpooled.wrappedBuffer(json));
        exchange.whenSent(memory::end);
    }

    @Override
    public boolean isReady() {
        return !responded && !isCancelled();
    }

    /** Does nothing: the single request message is delivered automatically. */
    @Override
    public void request(int messages) {}
}
