package dev.quoin.net.listen;

import java.time.Duration;

/**
 * The limits of a listener.
 *
 * @param maxOpen the maximum number of connections
 * @param maxPending the maximum number of connections that are still in their handshake
 * @param backlog the number of connections that the kernel may queue before they are accepted
 * @param handshakeTimeout the time within which a connection must prove to be a client
 * @param restWhenFull the pause after every 16 accepted connections while the listener is full; zero for none
 */
public record ListenLimits(
        int maxOpen, int maxPending, int backlog, Duration handshakeTimeout, Duration restWhenFull) {}
