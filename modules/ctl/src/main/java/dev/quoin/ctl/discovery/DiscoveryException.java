package dev.quoin.ctl.discovery;

/** Thrown if discovery fails in a way that a retry cannot fix. */
final class DiscoveryException extends Exception {
    private static final long serialVersionUID = 1;

    DiscoveryException(String message) {
        super(message, null, false, false);
    }
}
