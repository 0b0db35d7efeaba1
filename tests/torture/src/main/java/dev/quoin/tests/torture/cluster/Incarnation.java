package dev.quoin.tests.torture.cluster;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.torture.machine.Volume;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** One process of a member, and the connection to it. A call never reaches a later process. Thread-safe. */
public final class Incarnation {
    /** The deadline of a call. It is well above the members' request timeout of 7 s. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The token of a call without credentials. */
    public static final String ANONYMOUS = "";

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MAX_LOGINS_PER_CALL = 3;

    /** A new channel for every failed call would take CPU from the member that is starting. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

    private final String name;
    private final String address;
    private final @Nullable SslContext tls;
    private final @Nullable Volume volume;
    private final Node node;
    private final LongPredicate mayHaveStoppedRelaying;
    private final boolean etcd;
    private final @Nullable RootToken root;
    private final AtomicLong knownSnapshots = new AtomicLong();
    private final AtomicReference<Served> served = new AtomicReference<>(new Served(1, 0));
    private volatile ApiClient client;
    private volatile boolean mayFail;
    private boolean disconnected;
    private long connectedAt = System.nanoTime();

    /** The revision of a serializable read, and the {@linkplain Journal#now time} at which that read began. */
    public record Served(long revision, long began) {}

    Incarnation(
            String name,
            String address,
            @Nullable SslContext tls,
            @Nullable Volume volume,
            Node node,
            LongPredicate mayHaveStoppedRelaying,
            boolean etcd,
            boolean auth,
            boolean mayFail) {
        this.name = name;
        this.address = address;
        this.tls = tls;
        this.volume = volume;
        this.node = node;
        this.mayHaveStoppedRelaying = mayHaveStoppedRelaying;
        this.etcd = etcd;
        this.root = auth ? new RootToken() : null;
        this.mayFail = mayFail;
        this.client = connect();
    }

    /** Calls a unary method, as {@code root} if the cluster has password users. */
    public <R extends Message> R call(EtcdMethods method, Message request, Class<R> response) {
        return call(null, TIMEOUT, method, request, response);
    }

    /**
     * Calls a unary method.
     *
     * @param token the caller's token, or null for {@code root} if the cluster has password users
     */
    public <R extends Message> R call(
            @Nullable String token, Duration deadline, EtcdMethods method, Message request, Class<R> response) {
        ApiClient used = client;
        Function<String, R> call = chosen -> as(chosen, used).within(deadline).call(method, request, response);
        try {
            return token == null ? asRoot(used, call) : call.apply(token);
        } catch (StatusRuntimeException e) {
            if (e.getCause() instanceof ConnectException) {
                reconnect(used);
            }
            throw e;
        }
    }

    /** Calls a server-streaming method, and returns all responses. */
    public <R extends Message> List<R> collect(EtcdMethods method, Message request, Class<R> response) {
        ApiClient used = client;
        return asRoot(used, token -> as(token, used).collect(method, request, response));
    }

    /** Opens a bidirectional stream. Throws as a call does if it needs a login that fails. */
    public ApiStream open(EtcdMethods method) {
        return open(method, client);
    }

    /** Opens a bidirectional stream with a caller's token. */
    public ApiStream open(EtcdMethods method, String token) {
        return as(token, client).open(method);
    }

    /** Opens a bidirectional stream on a connection from {@link #connect}. */
    public ApiStream open(EtcdMethods method, ApiClient connection) {
        return asRoot(client, token -> as(token, connection).open(method));
    }

    /** Repeats a call whose token is outdated, as etcd's client does. */
    private <R> R asRoot(ApiClient used, Function<String, R> call) {
        if (root == null) {
            return call.apply(ANONYMOUS);
        }
        for (int logins = 1; ; logins++) {
            String token = root.get(used);
            try {
                return call.apply(token);
            } catch (StatusRuntimeException e) {
                if (!RootToken.isOutdated(e.getStatus().getDescription())) {
                    throw e;
                }
                root.discard(token);
                // UNKNOWN comes from an inner call of a lock or an election, which may have written its key.
                if (logins == MAX_LOGINS_PER_CALL || e.getStatus().getCode() == Status.Code.UNKNOWN) {
                    throw e;
                }
            }
        }
    }

    private static ApiClient as(String token, ApiClient connection) {
        if (token.equals(ANONYMOUS)) {
            return connection;
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return connection.with(headers);
    }

    /** Returns true if the cluster has password users, and the error asks the client to log in again. */
    public boolean asksForLogin(@Nullable String error) {
        return root != null && RootToken.isOutdated(error);
    }

    public boolean isEtcd() {
        return etcd;
    }

    /** Returns the highest count of received snapshots that a client has read from this process. */
    public AtomicLong knownSnapshots() {
        return knownSnapshots;
    }

    /** Returns the serializable read for which this process has returned the highest revision. */
    public Served newestServed() {
        return Objects.requireNonNull(served.get());
    }

    /** Records a serializable read. */
    public void served(Served read) {
        served.updateAndGet(newest -> read.revision >= newest.revision ? read : newest);
    }

    /**
     * Returns true if this process may have relayed a read, and has lacked a fit, reachable leader since. It may then
     * return its own, older data: see docs/guarantees.md.
     */
    public boolean mayFallBehind(Served read) {
        return mayHaveStoppedRelaying.test(read.began);
    }

    /** Returns true if a fault entitles this process to exit, and to return any error. */
    public boolean mayFail() {
        return mayFail;
    }

    /** Returns true if a call that ends now may have run while the disk was full. */
    public boolean mayLackSpace() {
        return volume != null && volume.wasFullWithin(TIMEOUT);
    }

    void setMayFail(boolean allowed) {
        mayFail = allowed;
    }

    Node node() {
        return node;
    }

    synchronized void disconnect() {
        disconnected = true;
        client.close();
    }

    /** Replaces a channel that could not connect, because its backoff would delay the detection of a recovery. */
    private synchronized void reconnect(ApiClient failed) {
        if (client == failed && !disconnected && System.nanoTime() - connectedAt > RECONNECT_INTERVAL.toNanos()) {
            connectedAt = System.nanoTime();
            client = connect();
            failed.close();
        }
    }

    /** Opens another connection, which the caller must close. */
    public ApiClient connect() {
        return tls == null
                ? new ApiClient(address, node.ports(), TIMEOUT)
                : new ApiClient(address, node.ports(), TIMEOUT, tls);
    }

    @Override
    public String toString() {
        return name;
    }
}
