package dev.quoin.transport.grpc.peer.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The gRPC wire format on HTTP/2: paths, headers, the 5-byte message prefix and the final status. */
public final class Grpc {
    public static final String MESSAGES = "/quoin.peer.v1.Peer/Messages";
    public static final String SNAPSHOT = "/quoin.peer.v1.Peer/Snapshot";
    /** The path prefix of peer RPCs. The method name follows. */
    public static final String CALL = "/quoin.peer.v1.Call/";

    public static final AsciiString CONTENT_TYPE = AsciiString.cached("content-type");
    public static final AsciiString CONTENT_TYPE_GRPC = AsciiString.cached("application/grpc");
    public static final AsciiString TE = AsciiString.cached("te");
    public static final AsciiString TRAILERS = AsciiString.cached("trailers");
    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
    /**
     * The header that says why a call failed. Its value is either a failure reason that the consensus contract defines,
     * or a notice that the caller was removed from the cluster.
     */
    private static final AsciiString REASON = AsciiString.cached("quoin-reason");

    /** In a request, offers plain framing. In a response, accepts it. */
    private static final AsciiString FRAMING = AsciiString.cached("quoin-framing");

    private static final AsciiString PLAIN = AsciiString.cached("plain");

    /** In the response to a message stream, permits compressed messages. */
    private static final AsciiString COMPRESSION = AsciiString.cached("quoin-compression");

    private static final AsciiString ZSTD = AsciiString.cached("zstd/1");

    public static final int PREFIX_BYTES = 5;

    /** The first byte of the prefix of a compressed message. */
    public static final int COMPRESSED = 4;

    private Grpc() {}

    /**
     * The final status of a call.
     *
     * @param code the gRPC status code, 0 for success
     * @param message the error message
     * @param reason a one-word reason, or empty
     */
    public record Ending(int code, String message, String reason) {
        public static final Ending OK = new Ending(0, "", "");
        /** The reason for refusing a caller that is no longer a member. */
        public static final String REMOVED = "REMOVED";

        public static final int INTERNAL = 13;
        public static final int FAILED_PRECONDITION = 9;
        public static final int RESOURCE_EXHAUSTED = 8;
        public static final int UNIMPLEMENTED = 12;
    }

    /** Returns the initial response headers. */
    public static Http2Headers accepted() {
        return new DefaultHttp2Headers().status("200").set(CONTENT_TYPE, CONTENT_TYPE_GRPC);
    }

    /** Adds the header that selects plain framing. */
    public static Http2Headers setPlain(Http2Headers headers) {
        return headers.set(FRAMING, PLAIN);
    }

    /** Adds the header that permits compressed messages. */
    public static void permitCompression(Http2Headers response) {
        response.set(COMPRESSION, ZSTD);
    }

    /** Returns true if a response permits compressed messages. */
    public static boolean permitsCompression(Http2Headers response) {
        return response.contains(COMPRESSION, ZSTD);
    }

    /** Returns true if the headers select plain framing. */
    public static boolean isPlain(Http2Headers headers) {
        return headers.contains(FRAMING, PLAIN);
    }

    /**
     * Returns the trailers of a response. If the initial headers have not been sent yet, the result includes them too.
     */
    public static Http2Headers ending(Ending ending, boolean begun) {
        Http2Headers headers = begun ? new DefaultHttp2Headers() : accepted();
        headers.set(STATUS, Integer.toString(ending.code));
        if (!ending.message.isEmpty()) {
            headers.set(
                    MESSAGE,
                    URLEncoder.encode(ending.message, StandardCharsets.UTF_8).replace("+", "%20"));
        }
        if (!ending.reason.isEmpty()) {
            headers.set(REASON, ending.reason);
        }
        return headers;
    }

    /** Returns the final status in these headers, or null if they do not end the call. */
    public static @Nullable Ending endingIn(Http2Headers headers) {
        CharSequence code = headers.get(STATUS);
        if (code == null) {
            CharSequence status = headers.status();
            return status == null || status.toString().equals("200")
                    ? null
                    : new Ending(Ending.INTERNAL, "HTTP status " + status, "");
        }
        CharSequence message = headers.get(MESSAGE);
        CharSequence reason = headers.get(REASON);
        return new Ending(
                code.toString().matches("\\d{1,2}") ? Integer.parseInt(code.toString()) : Ending.INTERNAL,
                message == null ? "" : decode(message.toString()),
                reason == null ? "" : reason.toString());
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return text;
        }
    }

    /** Writes a message prefix. */
    public static ByteBuf prefix(ByteBuf frame, int bytes) {
        return frame.writeByte(0).writeInt(bytes);
    }

    public static ByteBuf frame(ByteBufAllocator memory, byte[] message) {
        return frame(memory, ByteBuffer.wrap(message));
    }

    public static ByteBuf frame(ByteBufAllocator memory, ByteBuffer message) {
        int bytes = message.remaining();
        return prefix(memory.directBuffer(PREFIX_BYTES + bytes), bytes).writeBytes(message);
    }
}
