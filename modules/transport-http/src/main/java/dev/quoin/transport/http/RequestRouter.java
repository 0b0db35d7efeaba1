package dev.quoin.transport.http;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.support.HeapAccounts;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.Pages;
import dev.quoin.net.protocol.HeldMemory;
import dev.quoin.transport.http.gateway.Gateway;
import dev.quoin.transport.http.wire.Exchange;
import dev.quoin.transport.http.wire.HttpOptions;
import dev.quoin.transport.http.wire.RequestBody;
import dev.quoin.transport.http.wire.RequestHandler;
import dev.quoin.transport.http.wire.RequestTarget;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for all requests: checks access, normalizes the path, and routes to the gateway or to a page. Follows
 * etcd's order of checks and its messages.
 */
final class RequestRouter implements RequestHandler {
    private static final byte[] NO_BODY = {};
    private static final String API = "/v3/";
    private static final String OLD_API = "/v3beta/";

    /**
     * A member produces responses faster than it converts them to JSON, so a burst may exceed their limit this much.
     */
    private static final int BURST_FACTOR = 16;

    private final HostPolicy hosts;
    private final OriginPolicy origins;
    private final Pages pages;
    private final @Nullable Gateway gateway;
    private final boolean serves;
    private final HeldMemory memory;
    private final ResponseMemory responses;
    private final Authenticator authenticator;

    RequestRouter(HttpOptions options, ClientTransportContext context) {
        pages = context.pages();
        authenticator = context.authenticator();
        serves = !context.handler().methods().isEmpty();
        origins = new OriginPolicy(serves ? options.cors() : List.of());
        hosts = new HostPolicy(options.hostWhitelist(), context.listenUrls(), serves, origins);
        memory = new HeldMemory(HeapAccounts.ofProcess(), "http-requests", options.heldBytes());
        responses = new ResponseMemory(HeapAccounts.ofProcess(), "http-unread", options.responseBytes(), BURST_FACTOR);
        gateway = serves && options.gateway() ? new Gateway(context, memory, options.heldBytes(), responses) : null;
    }

    @Override
    public RequestBody begin(Exchange exchange) {
        RequestTarget target = exchange.target();
        String plain = target.cleanPath();
        if (gateway != null && plain.equals("/v3")) {
            plain = API;
        }
        String path = serves && plain.startsWith(OLD_API) ? API + plain.substring(OLD_API.length()) : plain;
        if (!hosts.admit(exchange) || !origins.admit(exchange, path.startsWith(API))) {
            return RequestBody.NONE;
        }
        if (serves && exchange.method().equals("OPTIONS")) {
            exchange.respond(200, null, "");
            return RequestBody.NONE;
        }
        if (!plain.equals(target.path())) {
            redirect(exchange, plain, target.rawQuery());
            return RequestBody.NONE;
        }
        if (gateway != null && path.startsWith(API)) {
            return gateway.begin(exchange, path);
        }
        return page(exchange, path);
    }

    /** Redirects to the normalized path, with an HTML link for human readers. */
    private static void redirect(Exchange exchange, String path, String query) {
        String location = encode(path) + (query.isEmpty() ? "" : "?" + query);
        exchange.addHeader("Location", location);
        if (exchange.method().equals("GET") || exchange.method().equals("HEAD")) {
            String link = location.replace("&", "&amp;").replace("\"", "&#34;").replace("'", "&#39;");
            exchange.respond(307, "text/html; charset=utf-8", "<a href=\"" + link + "\">Temporary Redirect</a>.\n\n");
        } else {
            exchange.respond(307, null, "");
        }
    }

    /** Percent-encodes a decoded path, which may contain any character, including line breaks. */
    private static String encode(String path) {
        try {
            return new URI(null, null, path, null).toASCIIString();
        } catch (URISyntaxException e) {
            return "/";
        }
    }

    private RequestBody page(Exchange exchange, String path) {
        PageHandler page = pages.page(path);
        if (page == null) {
            exchange.refuse(404, "404 page not found");
            return RequestBody.NONE;
        }
        PageResponder response = new PageResponder(exchange, path, page, authenticator, responses);
        if (page.maxBodyBytes() > 0) {
            return new PageBody(response, memory.share());
        }
        response.serve(NO_BODY, task -> {});
        return RequestBody.NONE;
    }
}
