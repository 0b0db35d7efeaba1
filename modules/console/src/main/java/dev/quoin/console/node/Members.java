package dev.quoin.console.node;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.api.transport.Page;
import dev.quoin.api.transport.PageHandler;
import dev.quoin.api.transport.PageRequest;
import dev.quoin.console.web.Guard;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.Member;
import dev.quoin.protocol.rpc.MemberListResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/**
 * Proxies {@code member/ID/WHAT} to another member, because the console page may not contact other hosts. The address
 * comes from the member list, never from the request, and only a fixed set of paths is allowed. Thread-safe.
 */
public final class Members {
    private static final String MEMBER = "member/";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /**
     * The timeout for a leadership transfer. It is long because a transfer takes up to an election timeout, and the
     * console does not repeat the request as it repeats polls.
     */
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(15);

    private static final int CONNECT_MILLIS = 2000;
    private static final int MAX_BYTES = 64 << 10;
    private static final String JSON = "application/json";
    private static final String MESSAGE = "application/x-protobuf";

    /** The allowed operations, and their endpoints on other members. */
    private static final Map<String, Route> ROUTES = Map.of(
            "metrics", new Route("GET", "/metrics", "", TIMEOUT),
            "costs", new Route("POST", "/console/call/quoinpb.Costs/List", MESSAGE, TIMEOUT),
            "status", new Route("POST", "/v3/maintenance/status", JSON, TIMEOUT),
            "move-leader", new Route("POST", "/v3/maintenance/transfer-leadership", JSON, TRANSFER_TIMEOUT),
            "watches", new Route("POST", "/console/call/quoinpb.Watchers/List", MESSAGE, TIMEOUT));

    private final Function<String, @Nullable PageHandler> calls;
    private final MemberTls tls;

    private record Route(String method, String path, String type, Duration timeout) {}

    /**
     * Creates the proxy.
     *
     * @param calls returns the handler for a console path that calls this member's API
     */
    public Members(ClientTransportContext context, Function<String, @Nullable PageHandler> calls) {
        this.calls = calls;
        tls = new MemberTls(context.authenticator());
    }

    /** Returns the handler for a path relative to {@code /console/}, or null if there is none. */
    public @Nullable PageHandler page(String path) {
        String[] parts =
                path.startsWith(MEMBER) ? path.substring(MEMBER.length()).split("/", 2) : new String[0];
        Route route = parts.length == 2 ? ROUTES.get(parts[1]) : null;
        return route == null ? null : new ProxyHandler(parts[0], route);
    }

    private final class ProxyHandler implements PageHandler {
        private final String id;
        private final Route route;

        ProxyHandler(String id, Route route) {
            this.id = id;
            this.route = route;
        }

        @Override
        public int maxBodyBytes() {
            return MAX_BYTES;
        }

        @Override
        public void serve(PageRequest request, Consumer<Page> response) {
            if (!request.method().equals(route.method)) {
                response.accept(Page.onlyAllowed(route.method));
                return;
            }
            PageHandler list = calls.apply("call" + EtcdMethods.MEMBER_LIST.path());
            if (list == null) {
                response.accept(unknown());
                return;
            }
            // List the members with the requesting user's credentials. A user who may not list the members then cannot
            // query them either.
            PageRequest query = new PageRequest(
                    "POST", request.path(), Map.of(), request.headers(), request.loop(), new byte[0], request.client());
            list.serve(query, page -> {
                if (page.status() == 200) {
                    find(page.body())
                            .ifPresentOrElse(
                                    url -> Thread.ofVirtual()
                                            .name("console-member")
                                            .start(() -> response.accept(forward(url, request))),
                                    () -> response.accept(unknown()));
                } else {
                    response.accept(page);
                }
            });
        }

        private Page unknown() {
            return failure(404, "no HTTP address is known for member " + id);
        }

        private Optional<URI> find(byte[] members) {
            try {
                return MemberListResponse.parseFrom(members).getMembersList().stream()
                        .filter(member -> Long.toHexString(member.getID()).equals(id))
                        .map(Member::getClientURLsList)
                        .flatMap(urls -> urls.stream().filter(url -> url.startsWith("http")))
                        .findFirst()
                        .map(url -> URI.create(url).resolve(route.path));
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        private Page forward(URI url, PageRequest request) {
            try {
                HttpURLConnection query = open(url, request);
                try {
                    query.connect();
                } catch (SocketTimeoutException e) {
                    return failure(502, "connection timed out");
                }
                if (query.getDoOutput()) {
                    try (OutputStream body = query.getOutputStream()) {
                        body.write(request.body());
                    }
                }
                return passedOn(query);
            } catch (IOException | RuntimeException e) {
                return failure(502, reason(e, route.timeout));
            }
        }

        /** Prepares the request. The JDK's newer HTTP client would reject a host name with an underscore. */
        private HttpURLConnection open(URI url, PageRequest request) throws IOException {
            HttpURLConnection query = (HttpURLConnection) url.toURL().openConnection();
            if (query instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(tls.sockets());
            }
            query.setInstanceFollowRedirects(false);
            query.setConnectTimeout(CONNECT_MILLIS);
            query.setReadTimeout((int) route.timeout.toMillis());
            query.setRequestMethod(route.method);
            query.setRequestProperty(Guard.HEADER, "1");
            query.setRequestProperty(Guard.FORWARDED, "1");
            String token = request.headers().apply("authorization");
            if (token != null) {
                query.setRequestProperty("Authorization", token);
            }
            if (!route.type.isEmpty()) {
                query.setRequestProperty("Content-Type", route.type);
                query.setDoOutput(true);
            }
            return query;
        }
    }

    private static Page passedOn(HttpURLConnection response) throws IOException {
        int status = response.getResponseCode();
        String type = Objects.requireNonNullElse(response.getContentType(), "text/plain; charset=utf-8");
        try (InputStream body = status < 400 ? response.getInputStream() : response.getErrorStream()) {
            return new Page(status, type, Guard.DATA, body == null ? new byte[0] : body.readAllBytes());
        }
    }

    private static Page failure(int status, String text) {
        return Page.of(status, "text/plain; charset=utf-8", Guard.DATA, text);
    }

    private static String reason(Exception error, Duration timeout) {
        if (error instanceof SocketTimeoutException) {
            return "no response within " + timeout.toSeconds() + " s";
        }
        String message = String.valueOf(error.getMessage());
        if (message.contains("unknown authority")) {
            return message + "; add its CA to this member's --peer-trusted-ca-file or --trusted-ca-file";
        }
        return error instanceof SocketException || error instanceof UnknownHostException
                ? "connection failed"
                : message;
    }
}
