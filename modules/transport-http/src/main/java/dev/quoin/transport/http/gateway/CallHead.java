package dev.quoin.transport.http.gateway;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.support.ResponseMemory;
import dev.quoin.api.transport.ClientTransportContext;
import dev.quoin.net.protocol.HeldMemory;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.transport.http.wire.Exchange;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a call that come from its request line and headers.
 *
 * @param held this call's share of the memory budget for incomplete requests
 * @param responses the budget for unread responses
 * @param maxMessageBytes the maximum size of a request message in protobuf encoding
 * @param deadlineNanos the deadline on the monotonic clock, or {@link Long#MAX_VALUE} if there is none
 */
record CallHead(
        Exchange exchange,
        EtcdMethods method,
        Authenticator authenticator,
        HeldMemory.Share held,
        ResponseMemory responses,
        int maxMessageBytes,
        long deadlineNanos) {
    static final String TOO_MUCH_HELD = "etcdserver: too many requests: incomplete requests fill their memory;"
            + " send fewer at once, or raise --http-max-held-requests";

    private static final String BY_GATEWAY = "grpcgateway-accept";
    private static final String METADATA = "grpc-metadata-";
    private static final int MAX_DIGITS = 8;

    /**
     * Reads the properties of a call.
     *
     * @throws IllegalArgumentException if the timeout header is malformed
     */
    static CallHead of(
            Exchange exchange,
            EtcdMethods method,
            ClientTransportContext context,
            HeldMemory.Share held,
            ResponseMemory responses) {
        return new CallHead(
                exchange,
                method,
                context.authenticator(),
                held,
                responses,
                context.limits().maxMessageBytes(),
                deadline(exchange.header("grpc-timeout")));
    }

    /** Returns the reason for refusing a message of this size, or null. */
    @Nullable
    String checkSize(int bytes) {
        return bytes <= maxMessageBytes
                ? null
                : "grpc: received message larger than max (" + bytes + " vs. " + maxMessageBytes + ")";
    }

    /**
     * Returns a header of the call. If the header is present both with and without the gateway's metadata prefix,
     * returns the prefixed one.
     *
     * <p>The {@code grpcgateway-accept} header marks a call as coming from etcd's gateway. This method always returns a
     * value for that header, so that the connection's certificate never determines the call's user.
     */
    @Nullable
    String header(String name) {
        return name.equals(BY_GATEWAY) ? "*/*" : header(exchange, name);
    }

    private static @Nullable String header(Exchange exchange, String name) {
        String own = exchange.header(METADATA + name);
        String value = own == null ? exchange.header(name) : own;
        return value == null && name.equals("authorization") ? WebSocketStream.token(exchange) : value;
    }

    Identity identity() {
        return identity(exchange, authenticator);
    }

    /** Identifies the caller by token or by the connection's certificate. */
    static Identity identity(Exchange exchange, Authenticator authenticator) {
        String token = header(exchange, "token");
        if (token == null) {
            token = header(exchange, "authorization");
        }
        return authenticator.identify(new Credentials(
                Authenticator.Listener.CLIENT, exchange.connection().certificates(), token));
    }

    private static long deadline(@Nullable String timeout) {
        if (timeout == null) {
            return Long.MAX_VALUE;
        }
        int last = timeout.length() - 1;
        TimeUnit unit = last < 1 || last > MAX_DIGITS ? null : unit(timeout.charAt(last));
        if (unit == null || !timeout.substring(0, last).chars().allMatch(c -> c >= '0' && c <= '9')) {
            throw new IllegalArgumentException("invalid grpc-timeout: " + timeout);
        }
        long nanos = unit.toNanos(Long.parseLong(timeout.substring(0, last)));
        // Treat a timeout above half of the clock's range as no deadline, because time differences would overflow.
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : System.nanoTime() + nanos;
    }

    private static @Nullable TimeUnit unit(char letter) {
        return switch (letter) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> null;
        };
    }
}
