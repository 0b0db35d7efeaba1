package dev.quoin.embedded;

/** Thrown if a node fails to start or a request to it fails. The one-line message includes a remedy if one is known. */
public final class QuoinException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    QuoinException(String message, Throwable cause) {
        super(message, cause);
    }

    QuoinException(String message) {
        super(message);
    }
}
