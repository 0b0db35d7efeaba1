package dev.quoin.api.support;

import dev.quoin.api.transport.StatusCode;

/** The status of a failed {@link SocketConnection#call}. The message is the text that a gRPC client would get. */
public final class CallException extends Exception {
    private static final long serialVersionUID = 1L;

    private final StatusCode code;

    /** Creates an exception without a stack trace. */
    public CallException(StatusCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Returns the gRPC status code. */
    public StatusCode code() {
        return code;
    }
}
