package dev.quoin.core.wire;

/** Thrown if bytes are not a valid protobuf message. */
public final class WireException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WireException(String message) {
        super(message);
    }
}
