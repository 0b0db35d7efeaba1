package dev.quoin.api.transport;

/**
 * The failure of a transport. The message is one line that names the URL and the reason. It is shown to the operator
 * verbatim.
 */
public final class TransportException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message. */
    public TransportException(String message) {
        super(message);
    }

    /** Creates an exception with a one-line message and a cause. */
    public TransportException(String message, Throwable cause) {
        super(message, cause);
    }
}
