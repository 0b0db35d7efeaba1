package dev.quoin.server.config;

/** Thrown for invalid arguments. The message is one line, and the process exits with code 2, as etcd does. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message. */
    public UsageException(String message) {
        super(message);
    }
}
