package dev.quoin.transport.http;

import dev.quoin.net.protocol.Browsers;
import dev.quoin.transport.http.wire.Exchange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the requests of web pages from origins that {@code --cors} does not name. Omitting the CORS headers would not
 * be enough, because a browser sends a simple POST, or opens a WebSocket, without asking first.
 */
final class OriginPolicy {
    private static final String ALL = "*";

    /** No preflight response allows these headers, so a page of another origin cannot send one. */
    private static final String OWN_HEADERS = "x-quoin-";

    private final List<String> origins;

    OriginPolicy(List<String> origins) {
        this.origins = origins;
    }

    /**
     * Adds the CORS headers if the origin is allowed. Otherwise refuses a request of a foreign page, and returns false.
     *
     * @param isGateway true for the JSON API. No page of a member calls it, so it does not trust the member's own
     *     origin, which DNS rebinding can forge on any listener without TLS.
     */
    boolean admit(Exchange exchange, boolean isGateway) {
        String origin = exchange.header("origin");
        if (isListed(exchange)) {
            exchange.addHeader("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
            exchange.addHeader("Access-Control-Allow-Origin", origins.contains(ALL) || origin == null ? ALL : origin);
            exchange.addHeader("Access-Control-Allow-Headers", "accept, content-type, authorization");
            return true;
        }
        if (isGateway ? origin == null || isWebSocketLibrary(exchange, origin) : !isForeign(exchange, origin)) {
            return true;
        }
        exchange.reject(
                403,
                "rejecting HTTP request from a web page whose origin is not in --cors",
                "web pages of other origins may not use this member. To allow yours on the client URLs, set --cors="
                        + (origin == null ? "ORIGIN" : origin));
        return false;
    }

    /** Returns true if {@code --cors} allows the request's origin. */
    boolean isListed(Exchange exchange) {
        String origin = exchange.header("origin");
        return origins.contains(ALL) || (origin != null && origins.contains(origin));
    }

    /** Some WebSocket libraries send the server's own origin, or that of localhost. */
    private static boolean isWebSocketLibrary(Exchange exchange, String origin) {
        String host = HostPolicy.hostName(authority(origin));
        return exchange.method().equals("GET")
                && !Browsers.hasBrowserHeaders(exchange::header)
                && (host.equals("localhost") || host.equals(HostPolicy.hostName(exchange.header("host"))));
    }

    private static boolean isForeign(Exchange exchange, @Nullable String origin) {
        boolean isRead = Browsers.isRead(exchange.method());
        // Browsers send this header only over TLS and to localhost. It stays valid behind a proxy.
        String site = exchange.header("sec-fetch-site");
        if (site != null) {
            boolean followsLink = isRead && "document".equals(exchange.header("sec-fetch-dest"));
            return !site.equals("same-origin") && !site.equals("none") && !followsLink;
        }
        // A proxy may have replaced the Host header. The browser hides the response to a foreign read.
        return origin != null
                && !isRead
                && !authority(origin).equalsIgnoreCase(exchange.header("host"))
                && exchange.request().headers().names().stream()
                        .noneMatch(name -> name.regionMatches(true, 0, OWN_HEADERS, 0, OWN_HEADERS.length()));
    }

    private static String authority(String origin) {
        int scheme = origin.indexOf("://");
        String rest = scheme < 0 ? origin : origin.substring(scheme + "://".length());
        return rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
    }
}
