package dev.quoin.api.transport;

import dev.quoin.api.auth.Identity;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request for a page.
 *
 * @param method the HTTP method, in upper case
 * @param path the decoded path, without the query
 * @param query the decoded parameters, each with its values in the order in which they appeared; a parameter without
 *     {@code =} has an empty string as its value
 * @param headers finds the first value of a request header by its lower-case name; returns null if it is absent
 * @param loop runs tasks on the event loop that owns the connection
 * @param body the body, limited by {@link PageHandler#maxBodyBytes}; must not be modified
 * @param client the requesting client
 */
public record PageRequest(
        String method,
        String path,
        Map<String, List<String>> query,
        Function<String, @Nullable String> headers,
        Executor loop,
        byte[] body,
        Client client) {
    private static final byte[] NO_BODY = {};

    /**
     * The client that sent the request.
     *
     * @param address the client's address for log messages: {@code host:port}, or the path of a Unix domain socket
     * @param whenGone registers a task. The event loop runs the task if the client disconnects before the response is
     *     sent.
     * @param identity returns the caller's identity, derived from the request's token. Any thread may call it. It is
     *     the equivalent of {@link Call#identity}.
     */
    public record Client(String address, Consumer<Runnable> whenGone, Supplier<Identity> identity) {
        /** Creates an anonymous client with a known address. */
        public Client(String address, Consumer<Runnable> whenGone) {
            this(address, whenGone, Identity::anonymous);
        }
    }

    /** Creates a request without a body from an unknown client. */
    public PageRequest(
            String method,
            String path,
            Map<String, List<String>> query,
            Function<String, @Nullable String> headers,
            Executor loop) {
        this(method, path, query, headers, loop, NO_BODY, new Client("", task -> {}));
    }

    /** Returns true when a parameter was given, with whatever value. */
    public boolean has(String parameter) {
        return query.containsKey(parameter);
    }

    /** Returns the first value of a parameter; empty when it was not given. */
    public String first(String parameter) {
        List<String> values = query.getOrDefault(parameter, List.of());
        return values.isEmpty() ? "" : values.getFirst();
    }
}
