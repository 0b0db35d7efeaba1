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
     * Binds all listen URLs and starts serving. If any URL fails, none stays bound. Called once.
     *
     * <p>Blocks: until the URLs are bound.
     *
     * @return the bound addresses, in the order of the URLs. If a URL has port 0, its address has the actual port. A
     *     Unix domain socket is represented by an unresolved address: the host name is the socket's path, and the port
     *     is 0.
     * @throws TransportException if a URL cannot be bound, or if a URL requires TLS and the authenticator has no TLS
     *     material. The one-line message names the URL and the reason.
     */
    List<InetSocketAddress> start();

    /**
     * Stops gracefully. Rejects new connections and calls immediately, lets calls in progress finish during the grace
     * period, and then cancels any that remain.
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
