package dev.quoin.ctl.discovery;

/** Thrown if discovery fails permanently, so that a retry cannot succeed. */
final class DiscoveryException extends Exception {
    private static final long serialVersionUID = 1;

    DiscoveryException(String message) {
        super(message, null, false, false);
    }
}
