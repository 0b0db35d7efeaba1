package dev.quoin.tests.robustness.matrix;

import dev.quoin.protocol.method.EtcdMethods;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One kind of large request. The methods that return {@code this} complete its definition. */
final class Row {
    final String name;
    /** Null for a request of the v2 API. */
    final @Nullable EtcdMethods method;

    private final String path;
    private final Function<Data, Request> request;
    Consumer<Data> preparation = Data::load;

    @Nullable
    Consumer<Data> trigger;

    boolean changesData;
    boolean hasSmallResponse;
    Set<Shape> shapes = EnumSet.allOf(Shape.class);
    /** A regular expression for the documented refusal that the request may get instead of a response. */
    String refusal = "";
    /** The same on a transport that sends only whole messages, if the data is large. */
    String unstreamed = "";

    /**
     * Creates a row.
     *
     * @param path the path below {@code /v3/}, or empty if the gateway has none. For the v2 API, the verb and the path,
     *     in which {@code DELETION} represents that revision
     */
    Row(String name, @Nullable EtcdMethods method, String path, Function<Data, Request> request) {
        this.name = name;
        this.method = method;
        this.path = path;
        this.request = request;
    }

    /** Sets the step that creates the state that the request needs. It must be cheap if that state exists. */
    Row after(Consumer<Data> step) {
        preparation = step;
        return this;
    }

    /** Sets the step that makes a stream deliver. */
    Row triggeredBy(Consumer<Data> step) {
        trigger = step;
        return this;
    }

    /** Marks a request that only one client can send before the state must be created again. */
    Row changingData() {
        changesData = true;
        return this;
    }

    /** Marks a request whose response is too small to stall on. A client can still disconnect during the work. */
    Row withSmallResponse() {
        hasSmallResponse = true;
        return this;
    }

    /** Marks a request that does not read the records, so that one shape is enough. */
    Row onlyWith(Shape shape) {
        shapes = EnumSet.of(shape);
        return this;
    }

    Row orRefusal(String pattern) {
        refusal = pattern;
        return this;
    }

    Row orUnstreamed(String pattern) {
        unstreamed = pattern;
        return this;
    }

    boolean appliesTo(Transport transport) {
        return switch (transport) {
            case GRPC, GRPC_JAVA -> method != null;
            case JSON -> method != null && !path.isEmpty();
            case V2 -> method == null;
        };
    }

    Exchange send(Transport transport, int port, Data data) {
        Request sent = request.apply(data);
        if (method == null) {
            String[] words = path.split(" ");
            return new HttpExchange(
                    port,
                    words[0],
                    words[1].replace("DELETION", Long.toString(data.deletion)),
                    "",
                    sent.counted(),
                    sent.count());
        } else if (transport == Transport.JSON) {
            String body = HttpExchange.json(sent.message()).toString();
            return new HttpExchange(port, "POST", "/v3/" + path, body, sent.counted(), sent.count());
        }
        return new GrpcExchange(port, method, sent);
    }
}
