package dev.quoin.net.listen;

import java.time.Duration;

/**
 * The limits of a listener.
 *
 * @param maxOpen the maximum number of connections
 * @param maxPending the maximum number of connections that are still in their handshake
 * @param backlog the number of connections that the kernel may queue before they are accepted
 * @param handshakeTimeout the time within which a new connection must complete its TLS and protocol handshakes
 * @param restWhenFull the pause after every 16 accepted connections while the listener is at a connection limit; zero
 *     for no pause
 */
public record ListenLimits(
        int maxOpen, int maxPending, int backlog, Duration handshakeTimeout, Duration restWhenFull) {}
