package dev.quoin.ctl.client;

import com.google.protobuf.Message;
import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A blocking, thread-safe client for one cluster. */
public final class Client implements AutoCloseable {
    private static final int ATTEMPTS = 100;

    /** A member sends this text for a call that had no effect. As in etcd, even a write is then repeated. */
    private static final String NOT_SERVED = "there is no connection available";

    private static final long BACKOFF_MILLIS = 25;
    private static final int DEFAULT_MAX_SEND = 2 * 1024 * 1024;
    private static final Metadata.Key<String> API_VERSION = key("client-api-version");
    private static final Metadata.Key<String> TOKEN = key("token");
    private static final Metadata.Key<String> HAS_LEADER = key("hasleader");

    private final ClientConfig config;
    private final ManagedChannel channel;
    private final HandshakeWarning warning;
    private final Future<?> watching;
    private volatile String token = "";
    private volatile boolean hasDialed;

    private Client(ClientConfig config, ManagedChannel channel) {
        this.config = config;
        this.channel = channel;
        warning = new HandshakeWarning(channel, config.endpoints());
        watching = warning.watch();
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /**
     * Opens a client and authenticates if a password is configured. Connections are opened on first use.
     *
     * @throws TlsException if a certificate or key cannot be loaded
     * @throws RpcException if authentication fails or exceeds the dial timeout
     */
    public static Client open(ClientConfig config) throws TlsException, RpcException {
        Channels.check(config.tls());
        Client client = new Client(config, Channels.open(config));
        try {
            client.logIn(config.dialTimeout().isPositive() ? Deadline.in(config.dialTimeout()) : Deadline.none());
        } catch (RpcException e) {
            client.close();
            throw e;
        }
        return client;
    }

    /**
     * Opens a client for other endpoints of the same cluster. It starts with this client's token, so it needs no login,
     * which would fail if the member is down.
     */
    public Client openAt(List<String> endpoints) throws TlsException {
        ClientConfig other = config.at(endpoints);
        Client client = new Client(other, Channels.open(other));
        client.token = token;
        return client;
    }

    private void logIn(Deadline limit) throws RpcException {
        Credentials who = config.credentials();
        if (!who.token().isEmpty()) {
            token = who.token();
            return;
        }
        if (!who.hasPassword()) {
            return;
        }
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(Raw.text(who.user()))
                .setPassword(Raw.text(who.password()))
                .build();
        try {
            token = "";
            token = call(EtcdMethods.AUTHENTICATE, request, AuthenticateResponse.class, limit)
                    .getToken();
        } catch (RpcException e) {
            if (!e.is(EtcdError.AUTH_NOT_ENABLED)) {
                throw e;
            }
        }
    }

    /** Returns the configuration that this client was opened with. */
    public ClientConfig config() {
        return config;
    }

    /**
     * Calls a unary method. If a member is unavailable, an idempotent call is retried on the next member until the
     * deadline.
     *
     * @throws RpcException if the cluster rejects the request or does not respond in time
     */
    public <R extends Message> R call(EtcdMethods method, Message request, Class<R> response, Deadline limit)
            throws RpcException {
        return call(method, request, response, limit, Map.of());
    }

    /** Calls a unary method with additional request headers. */
    public <R extends Message> R call(
            EtcdMethods method, Message request, Class<R> response, Deadline limit, Map<String, String> additional)
            throws RpcException {
        checkSize(request);
        dial(limit);
        for (int attempt = 1; ; attempt++) {
            Metadata headers = headers(false);
            additional.forEach(
                    (name, value) -> headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
            try {
                return response.cast(ClientCalls.blockingUnaryCall(
                        ClientInterceptors.intercept(channel, new Headers(headers)),
                        Methods.descriptor(method),
                        options(limit),
                        request));
            } catch (StatusRuntimeException e) {
                RpcException failure = RpcException.of(e.getStatus());
                if (limit.isExpired() || attempt == ATTEMPTS) {
                    throw failure;
                }
                if (mustLogInAgain(method, failure)) {
                    logIn(limit);
                } else if (!failure.isUnavailable()
                        || !(Methods.isRepeatable(method)
                                || NOT_SERVED.equals(e.getStatus().getDescription()))) {
                    throw failure;
                }
                pause(attempt, limit);
            }
        }
    }

    /** Calls a server-streaming method. */
    public <R extends Message> ResponseStream<R> stream(
            EtcdMethods method, Message request, Class<R> response, Deadline limit) throws RpcException {
        dial(limit);
        logIn(limit);
        return new ResponseStream<>(
                ClientCalls.blockingServerStreamingCall(
                        ClientInterceptors.intercept(channel, new Headers(headers(false))),
                        Methods.descriptor(method),
                        options(limit),
                        request),
                response);
    }

    /** Opens a bidirectional stream that requires a leader: the member closes it if the cluster has none. */
    <R extends Message> Duplex<R> duplex(EtcdMethods method, Class<R> response) throws RpcException {
        logIn(Deadline.in(config.dialTimeout().isPositive() ? config.dialTimeout() : java.time.Duration.ofSeconds(5)));
        ClientCall<Message, Message> call =
                channel.newCall(Methods.descriptor(method), CallOptions.DEFAULT.withWaitForReady());
        return new Duplex<>(call, headers(true), response);
    }

    /** Opens the first connection. Only the wait for the server counts against the deadline. */
    void dial(Deadline limit) {
        if (!hasDialed && limit.isBounded()) {
            Channels.connect(channel, limit);
            hasDialed = true;
        }
    }

    private boolean mustLogInAgain(EtcdMethods method, RpcException failure) {
        return config.credentials().hasPassword()
                && method != EtcdMethods.AUTHENTICATE
                && (failure.is(EtcdError.INVALID_AUTH_TOKEN)
                        || failure.is(EtcdError.AUTH_OLD_REVISION)
                        || failure.is(EtcdError.USER_EMPTY));
    }

    private void checkSize(Message request) throws RpcException {
        int max = config.maxSend() > 0 ? config.maxSend() : DEFAULT_MAX_SEND;
        int size = request.getSerializedSize();
        if (size > max) {
            throw RpcException.of(Status.RESOURCE_EXHAUSTED.withDescription(
                    "trying to send message larger than max (" + size + " vs. " + max + ")"));
        }
    }

    private Metadata headers(boolean leader) {
        Metadata headers = new Metadata();
        headers.put(API_VERSION, "3.7");
        if (!token.isEmpty()) {
            headers.put(TOKEN, token);
        }
        if (leader) {
            headers.put(HAS_LEADER, "true");
        }
        return headers;
    }

    private static CallOptions options(Deadline limit) {
        CallOptions options = CallOptions.DEFAULT.withWaitForReady();
        return limit.isBounded() ? options.withDeadlineAfter(limit.nanosLeft(), TimeUnit.NANOSECONDS) : options;
    }

    /** Backs off after every n-th attempt, where n is the number of endpoints that form a majority. */
    private void pause(int attempt, Deadline limit) {
        int quorum = config.endpoints().size() / 2 + 1;
        if (attempt % quorum != 0) {
            return;
        }
        long jitter = ThreadLocalRandom.current().nextLong(-2, 3);
        try {
            TimeUnit.NANOSECONDS.sleep(
                    Math.min(limit.nanosLeft(), TimeUnit.MILLISECONDS.toNanos(BACKOFF_MILLIS + jitter)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Closes all connections of the process. Call this only just before the process exits. */
    public static void stopAll() {
        Channels.stop();
    }

    @Override
    public void close() {
        watching.cancel(false);
        warning.printIfFailing();
        channel.shutdownNow();
    }
}
