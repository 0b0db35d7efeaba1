package dev.quoin.api.auth;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a connection or a request.
 *
 * @param listener the listener that accepted the connection
 * @param certificates the verified client certificate chain, leaf first; empty if there is none
 * @param token the request's {@code token} header, or else its {@code authorization} header, without the {@code Bearer}
 *     prefix; null if both are absent
 */
public record Credentials(
        Authenticator.Listener listener,
        List<X509Certificate> certificates,
        @Nullable String token) {
    private static final String BEARER = "Bearer ";

    /** Strips the {@code Bearer} prefix from the token. */
    public Credentials {
        token = token == null ? null : bare(token);
    }

    /**
     * Strips the case-insensitive {@code Bearer} prefix that HTTP clients add to a token. A value with any other prefix
     * is returned unchanged.
     */
    public static String bare(String header) {
        return header.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? header.substring(BEARER.length()).strip()
                : header;
    }
}
