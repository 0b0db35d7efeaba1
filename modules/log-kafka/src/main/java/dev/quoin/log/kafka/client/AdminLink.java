package dev.quoin.log.kafka.client;

import dev.quoin.api.peer.ClusterException;
import dev.quoin.api.peer.ClusterException.Reason;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** Kafka's admin client, created lazily. Thread-safe. */
final class AdminLink implements AutoCloseable {
    private final Brokers brokers;
    private volatile @Nullable Admin made;
    private volatile boolean closed;

    AdminLink(Brokers brokers) {
        this.brokers = brokers;
    }

    /**
     * Runs a request and waits for the response.
     *
     * @throws ClusterException with Kafka's error as its cause; the reason is {@code IO} if a retry may succeed
     */
    <T> T call(Function<Admin, KafkaFuture<T>> request) {
        try {
            return request.apply(client()).get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw brokers.failure(isTransient(cause) ? Reason.IO : Reason.UNSUPPORTED, cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw brokers.failure(Reason.IO, e);
        }
    }

    /** Kafka does not retry a failed handshake, but a clock that is behind catches up. */
    private static boolean isTransient(Throwable failure) {
        return failure instanceof RetriableException
                || Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(CertificateNotYetValidException.class::isInstance);
    }

    Admin client() {
        Admin client = made;
        return client == null ? make() : client;
    }

    private synchronized Admin make() {
        Admin client = made;
        if (client == null) {
            client = brokers.admin();
            made = client;
        }
        // A concurrent close may have missed this client.
        if (closed) {
            client.close(Duration.ZERO);
            throw brokers.failure(Reason.STOPPED, "the log is closed");
        }
        return client;
    }

    /** Closes the client and aborts pending requests. */
    @Override
    public void close() {
        closed = true;
        Admin client = made;
        if (client != null) {
            client.close(Duration.ZERO);
        }
    }
}
