package dev.quoin.transport.grpc.peer.stream;

import dev.quoin.api.peer.PeerTransport.Lane;
import dev.quoin.api.transport.ListenUrl;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The handshake in the request headers of a peer stream.
 *
 * @param version the caller's protocol version
 * @param clusterId the caller's cluster ID, or 0 if it does not know it yet
 * @param from the caller's member ID, or 0 if it has none yet
 * @param to the member ID that the caller expects to reach, or 0 if unknown
 * @param lane the lane of a message stream, or else null
 * @param urls the caller's peer URLs; may be empty
 * @param plain whether the caller offers to switch to plain framing once it is admitted
 * @param dialBack whether the caller accepts dial-back requests on this stream
 */
public record Hello(
        int version,
        long clusterId,
        long from,
        long to,
        @Nullable Lane lane,
        List<URI> urls,
        boolean plain,
        boolean dialBack) {
    /**
     * The peer protocol version of this build. A member that supports a later version must fall back to this version
     * when it talks to a member that runs this build.
     */
    public static final int VERSION = 1;

    private static final AsciiString VERSION_HEADER = AsciiString.cached("quoin-peer-version");
    private static final AsciiString CLUSTER = AsciiString.cached("quoin-cluster-id");
    private static final AsciiString FROM = AsciiString.cached("quoin-from");
    private static final AsciiString TO = AsciiString.cached("quoin-to");
    private static final AsciiString LANE = AsciiString.cached("quoin-lane");
    private static final AsciiString URLS = AsciiString.cached("quoin-from-urls");
    private static final AsciiString GREETING = AsciiString.cached("quoin-greeting");
    private static final AsciiString DIAL_BACK = AsciiString.cached("quoin-dial-back");

    /** Returns the handshake for a peer RPC or a snapshot. */
    public static Hello of(long clusterId, long from, long to) {
        return new Hello(VERSION, clusterId, from, to, null, List.of(), false, false);
    }

    /** Returns the handshake for a message stream. */
    public static Hello of(
            long clusterId, long from, long to, Lane lane, List<URI> urls, boolean plain, boolean dialBack) {
        return new Hello(VERSION, clusterId, from, to, lane, urls, plain, dialBack);
    }

    /** Returns the headers of a request to a path. */
    public Http2Headers headers(String path, String authority, boolean tls) {
        Http2Headers headers = new DefaultHttp2Headers()
                .method("POST")
                .scheme(tls ? "https" : "http")
                .path(path)
                .authority(authority)
                .set(Grpc.CONTENT_TYPE, Grpc.CONTENT_TYPE_GRPC)
                .set(Grpc.TE, Grpc.TRAILERS)
                .set(VERSION_HEADER, Integer.toString(version))
                .set(CLUSTER, hex(clusterId))
                .set(FROM, hex(from))
                .set(TO, hex(to));
        if (lane != null) {
            headers.set(LANE, lane.name().toLowerCase(Locale.ROOT));
        }
        if (!urls.isEmpty()) {
            headers.set(URLS, String.join(",", urls.stream().map(URI::toString).toList()));
        }
        if (plain) {
            Grpc.setPlain(headers);
        }
        if (dialBack) {
            headers.set(DIAL_BACK, "1");
        }
        return headers;
    }

    /**
     * Parses a handshake.
     *
     * @throws IOException if the headers are not a valid peer handshake
     */
    public static Hello read(Http2Headers headers) throws IOException {
        try {
            CharSequence lane = headers.get(LANE);
            return new Hello(
                    Integer.parseInt(text(headers, VERSION_HEADER)),
                    Long.parseUnsignedLong(text(headers, CLUSTER), 16),
                    Long.parseUnsignedLong(text(headers, FROM), 16),
                    Long.parseUnsignedLong(text(headers, TO), 16),
                    lane == null ? null : Lane.valueOf(lane.toString().toUpperCase(Locale.ROOT)),
                    urls(headers.get(URLS)),
                    Grpc.isPlain(headers),
                    headers.contains(DIAL_BACK, "1"));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid peer handshake: " + e.getMessage(), e);
        }
    }

    private static String text(Http2Headers headers, AsciiString name) {
        CharSequence value = headers.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no " + name);
        }
        return value.toString();
    }

    private static List<URI> urls(@Nullable CharSequence joined) {
        if (joined == null) {
            return List.of();
        }
        List<URI> urls =
                Arrays.stream(joined.toString().split(",")).map(URI::create).toList();
        for (URI url : urls) {
            if (!ListenUrl.isOne(url) || url.getRawAuthority() == null) {
                throw new IllegalArgumentException("invalid peer URL: " + url);
            }
        }
        return urls;
    }

    /** Adds a handler's greeting to the headers of a request or a response. */
    public static Http2Headers withGreeting(Http2Headers headers, byte[] greeting) {
        return greeting.length == 0
                ? headers
                : headers.set(GREETING, HexFormat.of().formatHex(greeting));
    }

    /** Returns the greeting in the headers of a request or a response, or an empty array if they have no valid one. */
    public static byte[] greeting(Http2Headers headers) {
        try {
            return HexFormat.of().parseHex(headers.get(GREETING, ""));
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    public static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
