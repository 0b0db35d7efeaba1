package dev.quoin.api.transport;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An HTTP response to a page request.
 *
 * @param status the HTTP status code
 * @param contentType the content type
 * @param headers additional headers, by name
 * @param body the body, which must not be modified
 */
public record Page(int status, String contentType, Map<String, String> headers, byte[] body) {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Map<String, String> NO_SNIFFING = Map.of("X-Content-Type-Options", "nosniff");

    /** Creates a plain-text page with status 200. */
    public static Page text(String text) {
        return of(200, TEXT, Map.of(), text);
    }

    /** Creates a plain-text error page and appends a line break. */
    public static Page error(int status, String text) {
        return of(status, TEXT, NO_SNIFFING, text + "\n");
    }

    /** Creates a 405 response that names the only allowed method. */
    public static Page onlyAllowed(String method) {
        return of(405, TEXT, Map.of("Allow", method, "X-Content-Type-Options", "nosniff"), "Method Not Allowed\n");
    }

    /** Creates a page with a UTF-8 body. */
    public static Page of(int status, String contentType, Map<String, String> headers, String text) {
        return new Page(status, contentType, headers, text.getBytes(StandardCharsets.UTF_8));
    }
}
