package dev.quoin.transport.http.gateway;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResourceQueue;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.protocol.HeldMemory;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.transport.http.wire.Exchange;
import dev.quoin.transport.http.wire.RequestBody;
import io.netty.handler.codec.http.HttpHeaderNames;

/** Turns requests under {@code /v3/} into calls. */
public final class Gateway {
    static final String JSON = "application/json";

    private final ClientTransportContext context;
    private final HeldMemory memory;
    private final ResourceQueue bodies;
    private final ResponseMemory responses;

    /**
     * Creates a gateway to the methods of a context.
     *
     * @param memory the budget for incomplete requests
     * @param heldBytes the size of that budget
     * @param responses the budget for unread responses
     */
    public Gateway(ClientTransportContext context, HeldMemory memory, long heldBytes, ResponseMemory responses) {
        this.context = context;
        this.memory = memory;
        long waitingBytes = 2 * Math.min(heldBytes, Long.MAX_VALUE / 2);
        bodies = new ResourceQueue(HeapAccounts.ofProcess(), "http-requests", waitingBytes, () -> heldBytes / 2);
        this.responses = responses;
    }

    /** Returns the maximum request body size, which allows for the 33% overhead of base64 and for field names. */
    int maxBodyBytes() {
        return (int) Math.min(context.limits().maxMessageBytes() * 2L + (64 << 10), Integer.MAX_VALUE);
    }

    /** Identifies the sender of a non-API request. */
    public static Identity identity(Exchange exchange, Authenticator authenticator) {
        return CallHead.identity(exchange, authenticator);
    }

    /** Starts handling a request. */
    public RequestBody begin(Exchange exchange, String path) {
        EtcdMethods route = Routes.find(path);
        if (route == null) {
            return refused(exchange, StatusCode.NOT_FOUND, "Not Found");
        }
        ApiMethod method = context.handler().method(route.path());
        boolean socket = WebSocketStream.isRequested(exchange);
        if (!socket && !exchange.method().equals("POST")) {
            return refused(exchange, StatusCode.UNIMPLEMENTED, "Method Not Allowed");
        }
        if (method == null) {
            String name = route.path();
            String why = "unknown method " + name.substring(name.lastIndexOf('/') + 1) + " for service "
                    + name.substring(1, name.lastIndexOf('/'));
            return refused(exchange, StatusCode.UNIMPLEMENTED, why);
        }
        CallHead head;
        try {
            head = CallHead.of(exchange, route, context, memory.share(), responses);
        } catch (IllegalArgumentException e) {
            return refused(exchange, StatusCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        return open(exchange, method, head, socket);
    }

    private RequestBody open(Exchange exchange, ApiMethod method, CallHead head, boolean socket) {
        return switch (method) {
            case ApiMethod.Unary unary ->
                socket
                        ? refused(
                                exchange,
                                StatusCode.UNIMPLEMENTED,
                                "not a streaming method: send the request without WebSocket")
                        : isTooLong(exchange)
                                ? tooLong(exchange)
                                : new UnaryCall(exchange, head, unary.handler(), bodies, maxBodyBytes());
            case ApiMethod.Streaming streaming -> {
                if (socket) {
                    WebSocketStream.open(exchange, head, streaming.handler(), maxBodyBytes());
                    yield RequestBody.NONE;
                }
                yield ChunkedStream.open(exchange, head, streaming, maxBodyBytes());
            }
        };
    }

    private boolean isTooLong(Exchange exchange) {
        String length = exchange.header(HttpHeaderNames.CONTENT_LENGTH.toString());
        return length != null && length.length() > 9 || length != null && Integer.parseInt(length) > maxBodyBytes();
    }

    private RequestBody tooLong(Exchange exchange) {
        exchange.respond(413, JSON, ErrorJson.of(StatusCode.RESOURCE_EXHAUSTED, tooLarge(maxBodyBytes())));
        return RequestBody.NONE;
    }

    static String tooLarge(int maxBytes) {
        return "the request is larger than " + maxBytes + " bytes";
    }

    private static RequestBody refused(Exchange exchange, StatusCode code, String message) {
        ErrorJson.respond(exchange, code, message);
        return RequestBody.NONE;
    }
}
