package dev.quoin.transport.http.json;

/** Thrown for invalid JSON in a request. The message is one line for the client. */
public final class JsonException extends Exception {
    private static final long serialVersionUID = 1L;

    public JsonException(String message) {
        super(message);
    }
}
