package dev.quoin.transport.http.wire;

/** Handles requests. Called on the connection's event loop; must not block. */
@FunctionalInterface
public interface RequestHandler {
    /**
     * Starts handling a request whose headers have arrived. The handler may respond now or later. It responds through
     * the exchange, on the connection's event loop.
     */
    RequestBody begin(Exchange exchange);
}
