package dev.quoin.transport.v2.api;

import dev.quoin.api.transport.StatusCode;
import dev.quoin.protocol.error.EtcdError;

/** An error returned by the v3 API. */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final StatusCode code;

    ApiException(StatusCode code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    /** Returns the status code. */
    public StatusCode code() {
        return code;
    }

    /** Returns the error text, never null. */
    public String text() {
        return String.valueOf(getMessage());
    }

    /** Returns true if the call failed with this error. */
    public boolean is(EtcdError error) {
        return text().equals(error.text());
    }
}
