package dev.quoin.tests.torture.cluster;

import com.google.protobuf.Message;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.tests.harness.ApiClient;
import dev.quoin.tests.harness.ApiStream;
import dev.quoin.tests.harness.Node;
import dev.quoin.tests.torture.machine.Volume;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslContext;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One process of a member, and the connection to it. A call never reaches a later process. Thread-safe. */
public final class Incarnation {
    /** The deadline of a call. It is well above the members' request timeout of 7 s. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A new channel for every failed call would take CPU from the member that is starting. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

    private final String name;
    private final String address;
    private final @Nullable SslContext tls;
    private final @Nullable Volume volume;
    private final Node node;
    private final AtomicLong servedRevision = new AtomicLong(1);
    private volatile ApiClient client;
    private volatile boolean mayFail;
    private boolean disconnected;
    private long connectedAt = System.nanoTime();

    Incarnation(
            String name,
            String address,
            @Nullable SslContext tls,
            @Nullable Volume volume,
            Node node,
            boolean mayFail) {
        this.name = name;
        this.address = address;
        this.tls = tls;
        this.volume = volume;
        this.node = node;
        this.mayFail = mayFail;
        this.client = connect();
    }

    /** Calls a unary method. */
    public <R extends Message> R call(EtcdMethods method, Message request, Class<R> response) {
        ApiClient used = client;
        try {
            return used.call(method, request, response);
        } catch (StatusRuntimeException e) {
            if (e.getCause() instanceof ConnectException) {
                reconnect(used);
            }
            throw e;
        }
    }

    /** Opens a bidirectional stream. */
    public ApiStream open(EtcdMethods method) {
        return client.open(method);
    }

    /** Returns the highest revision that this process has returned for a serializable read. */
    public AtomicLong servedRevision() {
        return servedRevision;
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
        return tls == null ? new ApiClient(address, node.ports(), TIMEOUT) : new ApiClient(node.ports(), TIMEOUT, tls);
    }

    @Override
    public String toString() {
        return name;
    }
}
