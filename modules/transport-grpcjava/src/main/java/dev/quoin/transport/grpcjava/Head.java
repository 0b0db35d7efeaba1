package dev.quoin.transport.grpcjava;

import dev.quoin.api.auth.Identity;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The caller, method, headers and deadline of a call. */
final class Head {
    private final String method;
    private final Metadata headers;
    private final ConnectedClient client;
    private final long deadline;
    private @Nullable Identity identity;

    /**
     * Reads the properties of a call.
     *
     * @param timeout the value of the timeout header, or null if there is none
     */
    Head(String method, ServerCall<?, ?> call, Metadata headers, @Nullable String timeout) {
        this.method = method;
        this.headers = headers;
        ConnectedClient found = call.getAttributes().get(ConnectedClient.KEY);
        if (found == null) {
            throw new IllegalStateException("a call arrived before its connection was ready");
        }
        client = found;
        deadline = deadline(timeout);
    }

    private static long deadline(@Nullable String timeout) {
        if (timeout == null) {
            return Long.MAX_VALUE;
        }
        long nanos = Timeout.nanos(timeout);
        // Treat a timeout beyond half of the clock's range as infinite, because time differences would overflow.
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : System.nanoTime() + nanos;
    }

    String method() {
        return method;
    }

    ConnectedClient client() {
        return client;
    }

    /** Returns the deadline on the {@link System#nanoTime} clock, or {@link Long#MAX_VALUE} if there is none. */
    long deadline() {
        return deadline;
    }

    /** Returns the first value of a header, or null. A binary value is returned in base64, as it was sent. */
    @Nullable
    String header(String name) {
        if (name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
            byte[] value = headers.get(Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER));
            return value == null ? null : Base64.getEncoder().withoutPadding().encodeToString(value);
        }
        Iterable<String> values = headers.getAll(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
        return values == null ? null : values.iterator().next();
    }

    Identity identity() {
        if (identity == null) {
            identity = client.identify(headers);
        }
        return identity;
    }

    Identity currentIdentity() {
        return client.identify(headers);
    }
}
