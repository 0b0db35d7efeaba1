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
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Proxies {@code member/ID/WHAT} to another member, because the console page may not contact other hosts. The address
 * comes from the member list, never from the request, and only a fixed set of paths is allowed. Thread-safe.
 */
public final class Members {
    private static final String MEMBER = "member/";
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final int MOST_BYTES = 64 << 10;
    private static final String JSON = "application/json";
    private static final String MESSAGE = "application/x-protobuf";

    /** The allowed operations, and their endpoints on other members. */
    private static final Map<String, Way> WAYS = Map.of(
            "metrics", new Way("GET", "/metrics", ""),
            "history", new Way("GET", "/console/history", ""),
            "status", new Way("POST", "/v3/maintenance/status", JSON),
            "move-leader", new Way("POST", "/v3/maintenance/transfer-leadership", JSON),
            "watches", new Way("POST", "/console/call/quoinpb.Watchers/List", MESSAGE));

    private final Function<String, @Nullable PageHandler> calls;
    private final MemberTls tls;

    private record Way(String method, String path, String type) {}

    /**
     * Creates the proxy.
     *
     * @param calls looks up this member's API endpoints, as the console sees them
     */
    public Members(ClientTransportContext context, Function<String, @Nullable PageHandler> calls) {
        this.calls = calls;
        tls = new MemberTls(context.authenticator());
    }

    /** Returns the handler for a path relative to the console's, or null. */
    public @Nullable PageHandler page(String path) {
        String[] parts =
                path.startsWith(MEMBER) ? path.substring(MEMBER.length()).split("/", 2) : new String[0];
        Way way = parts.length == 2 ? WAYS.get(parts[1]) : null;
        return way == null ? null : new Asking(parts[0], way);
    }

    private final class Asking implements PageHandler {
        private final String id;
        private final Way way;

        Asking(String id, Way way) {
            this.id = id;
            this.way = way;
        }

        @Override
        public int maxBodyBytes() {
            return MOST_BYTES;
        }

        @Override
        public void serve(PageRequest request, Consumer<Page> answer) {
            if (!request.method().equals(way.method)) {
                answer.accept(Page.onlyAllowed(way.method));
                return;
            }
            PageHandler list = calls.apply("call" + EtcdMethods.MEMBER_LIST.path());
            if (list == null) {
                answer.accept(unknown());
                return;
            }
            // List the members as the requesting user, so that a user who may not list them cannot query them either.
            PageRequest question = new PageRequest(
                    "POST", request.path(), Map.of(), request.headers(), request.loop(), new byte[0], request.client());
            list.serve(question, page -> {
                if (page.status() == 200) {
                    find(page.body())
                            .ifPresentOrElse(
                                    url -> Thread.ofVirtual()
                                            .name("console-member")
                                            .start(() -> answer.accept(ask(url, request))),
                                    () -> answer.accept(unknown()));
                } else {
                    answer.accept(page);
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
                        .map(url -> URI.create(url).resolve(way.path));
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        private Page ask(URI url, PageRequest request) {
            HttpRequest.Builder question =
                    HttpRequest.newBuilder(url).timeout(PATIENCE).headers(Guard.HEADER, "1", Guard.FORWARDED, "1");
            String token = request.headers().apply("authorization");
            if (token != null) {
                question.header("Authorization", token);
            }
            if (!way.type.isEmpty()) {
                question.header("Content-Type", way.type).POST(HttpRequest.BodyPublishers.ofByteArray(request.body()));
            }
            try {
                return passedOn(tls.client().send(question.build(), HttpResponse.BodyHandlers.ofByteArray()));
            } catch (IOException | RuntimeException e) {
                return failure(502, reason(e));
            } catch (InterruptedException e) {
                return failure(502, "interrupted");
            }
        }
    }

    private static Page passedOn(HttpResponse<byte[]> response) {
        String type = response.headers().firstValue("content-type").orElse("text/plain; charset=utf-8");
        return new Page(response.statusCode(), type, Guard.DATA, response.body());
    }

    private static Page failure(int status, String text) {
        return Page.of(status, "text/plain; charset=utf-8", Guard.DATA, text);
    }

    private static String reason(Exception error) {
        if (error instanceof HttpTimeoutException) {
            return "no response within " + PATIENCE.toSeconds() + " s";
        }
        String message = String.valueOf(error.getMessage());
        if (message.contains("unknown authority")) {
            return message + "; add its CA to this member's --peer-trusted-ca-file or --trusted-ca-file";
        }
        return error instanceof ConnectException ? "connection failed" : message;
    }
}
