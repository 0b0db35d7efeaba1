package dev.quoin.api.transport;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * A transport that serves clients.
 *
 * <p>Thread: any thread may call any method, one at a time.
 */
public interface ClientTransport extends AutoCloseable {
    /**
     * Binds all listen URLs, or none, and starts serving. Called once.
     *
     * <p>Blocks: until the URLs are bound.
     *
     * @return the bound addresses in the order of the URLs, which give the actual port if a URL had port 0. The address
     *     of a Unix domain socket is unresolved, with the path as its host name and port 0.
     * @throws TransportException in one line, naming the URL and the reason, when a URL cannot be bound, or requires
     *     TLS and the authenticator has no material; nothing stays bound then
     */
    List<InetSocketAddress> start();

    /**
     * Rejects new connections and calls immediately, lets calls in progress finish during the grace period, then
     * cancels them.
     *
     * <p>Blocks: for at most the grace period.
     */
    void stop(Duration grace);

    /**
     * Closes all listeners, connections and calls immediately. The addresses are free on return. Further calls have no
     * effect.
     */
    @Override
    void close();
}
