package dev.quoin.transport.grpc.client;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.transport.ApiMethod;
import dev.quoin.api.transport.StatusCode;
import dev.quoin.net.protocol.Connection;
import dev.quoin.net.protocol.ConnectionProtocol;
import dev.quoin.transport.grpc.http2.Http2Connection;
import dev.quoin.transport.grpc.http2.Http2Stream;
import dev.quoin.transport.grpc.http2.RequestHeaders;
import dev.quoin.transport.grpc.http2.StreamOpener;
import io.netty.util.AsciiString;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns each stream of one connection into a call, or refuses the stream. The checks run in the same order as in
 * grpc-go, and produce the same error messages. The opener also holds the client's address and identity.
 */
final class CallOpener implements StreamOpener {
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("content-type");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");
    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");
    private static final AsciiString ENCODING = AsciiString.cached("grpc-encoding");
    private static final AsciiString IDENTITY = AsciiString.cached("identity");
    private static final AsciiString GZIP = AsciiString.cached("gzip");
    /** The header in which etcd's client sends its token. etcd's gateway uses {@code authorization}. */
    private static final AsciiString TOKEN = AsciiString.cached("token");

    private static final AsciiString AUTHORIZATION = AsciiString.cached("authorization");

    /** The heap of a call whose own headers have at most {@link #USUAL_HEADER_BYTES}. */
    private static final int CALL_BYTES = 640;

    private static final int USUAL_HEADER_BYTES = 192;
    /** A request of another protocol has its own channel and pipeline. */
    private static final int HTTP_STREAM_BYTES = 4096;

    private final CallService service;
    private final CallMemory memory;
    private final Connection client;
    private final @Nullable ConnectionProtocol http;
    private final String remoteAddress;
    private final List<X509Certificate> certificates;
    private @Nullable Identity connectionIdentity;
    private @Nullable Intake intake;
    private @Nullable SmallResponses unread;
    /** The headers of the latest stream, while it is open. The next one usually shares their strings. */
    private @Nullable RequestHeaders latestHeaders;

    private int latestId;
    private boolean sentAway;

    /**
     * Creates the opener for a connection.
     *
     * @param http the protocol for non-gRPC requests, or null to refuse them
     */
    CallOpener(CallService service, Connection client, @Nullable ConnectionProtocol http) {
        this.client = client;
        this.http = http;
        this.service = service;
        this.memory = new CallMemory(service.calls(), service.fewCalls());
        this.remoteAddress = client.remoteAddress();
        this.certificates = client.certificates();
    }

    CallService service() {
        return service;
    }

    /**
     * Returns the connection's backpressure state. It is created on first use, because most connections never need it.
     * Event loop only.
     */
    Intake intake(Http2Connection connection) {
        if (intake == null) {
            intake = new Intake(connection, service.requests());
        }
        return intake;
    }

    @Override
    public void flushed(Http2Connection connection) {
        if (unread == null && connection.smallQueuedBytes() >= SmallResponses.STEP) {
            unread = new SmallResponses(connection, service.small());
        }
        if (unread != null) {
            unread.update();
        }
    }

    @Override
    public void closed() {
        if (unread != null) {
            unread.close();
        }
    }

    /** Drains the connection once, and delays the client's next one. Event loop only. */
    void sendAway(Http2Connection connection) {
        if (!sentAway && service.pauses().begin(client.channel().remoteAddress(), System.nanoTime())) {
            sentAway = true;
            client.channel()
                    .closeFuture()
                    .addListener(closed -> service.pauses().drained());
            connection.drain();
        }
    }

    String remoteAddress() {
        return remoteAddress;
    }

    /** Returns the caller's identity for these headers. May be called on any thread, and more than once. */
    Identity identify(RequestHeaders headers) {
        CharSequence token = headers.value(TOKEN);
        if (token == null) {
            token = headers.value(AUTHORIZATION);
        }
        if (token != null) {
            return identify(token.toString());
        }
        if (connectionIdentity == null) {
            connectionIdentity = identify((String) null);
        }
        return connectionIdentity;
    }

    private Identity identify(@Nullable String token) {
        return service.authenticator().identify(new Credentials(Authenticator.Listener.CLIENT, certificates, token));
    }

    @Override
    public Http2Stream open(Http2Connection connection, int streamId, RequestHeaders headers) {
        boolean grpc = isGrpc(headers);
        int bytes = grpc
                ? CALL_BYTES + Math.max(0, headers.heapBytes(latestHeaders) - USUAL_HEADER_BYTES)
                : HTTP_STREAM_BYTES + 2 * headers.heapBytes(null);
        if (!memory.take(bytes)) {
            int status = grpc ? 200 : 429;
            return refuse(connection, streamId, status, StatusCode.RESOURCE_EXHAUSTED, Overload.CALLS.report());
        }
        latestHeaders = headers;
        latestId = streamId;
        int charged = 0;
        try {
            Http2Stream stream = create(connection, streamId, headers, grpc);
            // The core counts the fixed cost of a streaming call.
            charged = stream instanceof StreamingCall ? bytes - CALL_BYTES : bytes;
            stream.setChargedBytes(charged);
            return stream;
        } finally {
            memory.release(bytes - charged);
        }
    }

    @Override
    public void ended(Http2Stream stream) {
        memory.release(stream.chargedBytes());
        if (stream.id() == latestId) {
            latestHeaders = null;
        }
    }

    private Http2Stream create(Http2Connection connection, int streamId, RequestHeaders headers, boolean grpc) {
        ConnectionProtocol other = http;
        if (other != null && !grpc) {
            return new HttpStream(connection, streamId, client, other, headers);
        }
        byte[] refusal = checkHttp(headers, grpc);
        if (refusal != null) {
            return new RefusedCall(connection, streamId, refusal);
        }
        long deadline;
        try {
            deadline = deadline(headers);
        } catch (IllegalArgumentException e) {
            return refuse(connection, streamId, 400, StatusCode.INTERNAL, String.valueOf(e.getMessage()));
        }
        return openMethod(connection, streamId, headers, deadline);
    }

    private Http2Stream openMethod(Http2Connection connection, int streamId, RequestHeaders headers, long deadline) {
        CharSequence path = headers.path() == null ? "" : headers.path();
        ApiMethod method = service.methods().find(path);
        if (method == null) {
            String why = service.methods().explainMissing(path.toString());
            return refuse(connection, streamId, 200, StatusCode.UNIMPLEMENTED, why);
        }
        CharSequence encoding = headers.value(ENCODING);
        boolean gzip = encoding != null && GZIP.contentEquals(encoding);
        if (encoding != null && !gzip && !IDENTITY.contentEquals(encoding)) {
            String why = "grpc: Decompressor is not installed for grpc-encoding \"" + encoding + "\"";
            return new RefusedCall(connection, streamId, Responses.unsupportedEncoding(why));
        }
        if (connection.isOverloaded() || service.small().refusesCall()) {
            return refuse(connection, streamId, 200, StatusCode.RESOURCE_EXHAUSTED, Overload.SMALL_RESPONSES.report());
        }
        CallHead head = new CallHead(method.path(), headers, deadline, gzip);
        // Avoid pattern switches here and on the response path: the JVM generates a class for each one, which slows
        // down the first call.
        if (method instanceof ApiMethod.Unary unary) {
            return new UnaryCall(this, connection, streamId, head, unary.handler());
        }
        ApiMethod.Streaming streaming = (ApiMethod.Streaming) method;
        return new StreamingCall(this, connection, streamId, head, streaming.kind(), streaming.handler());
    }

    private static byte @Nullable [] checkHttp(RequestHeaders headers, boolean grpc) {
        if (!grpc) {
            CharSequence contentType = headers.value(CONTENT_TYPE);
            String given = contentType == null ? "" : contentType.toString();
            return Responses.trailersOnly(
                    415, StatusCode.INVALID_ARGUMENT, "invalid gRPC request content-type \"" + given + "\"");
        }
        CharSequence method = headers.method();
        if (method == null || !POST.contentEquals(method)) {
            String why = "Received a HEADERS frame with :method \"" + method + "\" which should be POST";
            return Responses.trailersOnly(405, StatusCode.INTERNAL, why);
        }
        return null;
    }

    /** Returns true for {@code application/grpc}, optionally followed by a format ({@code +proto}) or parameters. */
    @SuppressWarnings("UndefinedEquals") // only a fast path; other CharSequence types are compared below
    private static boolean isGrpc(RequestHeaders headers) {
        CharSequence contentType = headers.value(CONTENT_TYPE);
        // Fast path for the usual spelling, which is compared a machine word at a time.
        if (GRPC.equals(contentType)) {
            return true;
        }
        int length = GRPC.length();
        if (contentType == null || !AsciiString.regionMatches(contentType, true, 0, GRPC, 0, length)) {
            return false;
        }
        char next = contentType.length() == length ? ';' : contentType.charAt(length);
        return next == ';' || next == '+';
    }

    private static long deadline(RequestHeaders headers) {
        CharSequence timeout = headers.value(TIMEOUT);
        if (timeout == null) {
            return Long.MAX_VALUE;
        }
        long now = System.nanoTime();
        long nanos = GrpcTimeout.nanos(timeout);
        // Treat a timeout beyond half of the clock's range as infinite, because time differences would overflow.
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : now + nanos;
    }

    private static Http2Stream refuse(
            Http2Connection connection, int streamId, int httpStatus, StatusCode code, String why) {
        return new RefusedCall(connection, streamId, Responses.trailersOnly(httpStatus, code, why));
    }
}
