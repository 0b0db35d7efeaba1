package dev.quoin.auth.oidc.keys;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Fetches a JSON Web Key Set from a file or URL. Fetching blocks. */
public interface KeyFetcher {
    /** Size limit for a key set, well above the size that any issuer publishes. */
    int MAX_BYTES = 1 << 20;

    /** Reads the complete text of the key set. */
    String text() throws KeysException;

    /** Returns the path or URL, for error messages. */
    String location();

    /**
     * Returns true if the keys come from another service. A failure of that service must not prevent the member from
     * starting.
     */
    boolean isRemote();

    /**
     * Aborts the current fetch and all later fetches. A fetcher that never blocks for long may ignore this call. Any
     * thread may call this.
     */
    default void abort() {}

    /**
     * Returns a fetcher for a path or URL.
     *
     * @throws KeysException if the location is malformed, or if it is a plain HTTP URL of a host other than loopback.
     *     An attacker could forge the responses from such a URL.
     */
    static KeyFetcher of(String location, IssuerAccess access) throws KeysException {
        String lower = location.toLowerCase(Locale.ROOT);
        if (!lower.startsWith("http://") && !lower.startsWith("https://")) {
            try {
                return new KeyFile(Path.of(location));
            } catch (InvalidPathException e) {
                throw new KeysException(location, "not a path: " + e.getReason());
            }
        }
        if (location.matches("[^/]*//[^/?#]*@.*")) {
            throw new KeysException("the URL", "contains credentials, which are never sent and other users can see");
        }
        URI url;
        try {
            url = URI.create(location);
        } catch (IllegalArgumentException e) {
            throw new KeysException(location, "not a URL: " + e.getMessage());
        }
        boolean local = List.of("127.0.0.1", "localhost", "[::1]").contains(String.valueOf(url.getHost()));
        if (lower.startsWith("http://") && !local) {
            throw new KeysException(location, "must be https, because forged keys would allow impersonating any user");
        }
        return new KeyUrl(url, KeyUrl.TIMEOUT, access);
    }

    /**
     * Fetches the current public keys. The set is empty if the issuer has withdrawn all keys.
     *
     * @throws KeysException if the key set is unreadable or invalid
     */
    default JWKSet fetch() throws KeysException {
        try {
            List<Object> entries = JSONObjectUtils.getJSONArray(JSONObjectUtils.parse(text()), "keys");
            if (entries == null || !entries.stream().allMatch(entry -> entry instanceof Map)) {
                throw new ParseException("keys must be an array of objects", 0);
            }
            List<JWK> keys = new ArrayList<>();
            entries.forEach(entry -> keys.addAll(parseIfSupported(entry)));
            return new JWKSet(keys).toPublicJWKSet();
        } catch (ParseException | RuntimeException e) {
            // The parser throws NullPointerException for some JSON nulls.
            throw new KeysException(location(), "not a JSON Web Key Set: " + e.getMessage());
        }
    }

    /** Skips an unusable key (RFC 7517, section 5). Refusing the whole set would keep withdrawn keys valid. */
    private static List<JWK> parseIfSupported(Object entry) {
        try {
            return JWKSet.parse(Map.of("keys", List.of(entry))).getKeys();
        } catch (ParseException | RuntimeException e) {
            LoggerFactory.getLogger(KeyFetcher.class).debug("skipped a key of the OpenID issuer: {}", e.getMessage());
            return List.of();
        }
    }
}
