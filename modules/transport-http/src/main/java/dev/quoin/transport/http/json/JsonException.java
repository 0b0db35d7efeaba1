package dev.quoin.transport.http.json;

/** Thrown if a request contains invalid JSON. The exception message is a single line that is sent to the client. */
public final class JsonException extends Exception {
    private static final long serialVersionUID = 1L;

    public JsonException(String message) {
        super(message);
    }
}
