package dev.quoin.core.auth.token;

import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Host;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The token type, from {@code --auth-token} and {@code --auth-token-ttl}.
 *
 * @param simpleTtl the idle time after which a simple token expires; null for other types
 * @param jwt the signing options; null for other types
 */
public record TokenOptions(
        @Nullable Duration simpleTtl, @Nullable JwtOptions jwt) {
    /** The default TTL of a simple token. */
    public static final Duration DEFAULT_TTL = Duration.ofMinutes(5);
    /** Simple tokens with the default TTL. */
    public static final TokenOptions SIMPLE = new TokenOptions(DEFAULT_TTL, null);

    /**
     * Parses the flag: a type and comma-separated options, such as
     * {@code jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE}.
     *
     * @param ttl the TTL of simple tokens; zero means the default
     * @throws ConfigException with a one-line message if the flag is invalid
     */
    public static TokenOptions parse(String flag, Duration ttl) {
        String[] parts = flag.split(",", -1);
        Map<String, String> options = options(parts);
        return switch (parts[0]) {
            case "simple" -> new TokenOptions(ttl.isPositive() ? ttl : DEFAULT_TTL, null);
            case "jwt" -> new TokenOptions(null, JwtOptions.of(options));
            case "" -> new TokenOptions(null, null);
            default ->
                throw new ConfigException("invalid value \"" + parts[0]
                        + "\" for --auth-token: not one of simple, jwt, or empty to disable tokens");
        };
    }

    private static Map<String, String> options(String[] parts) {
        Map<String, String> options = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            String[] pair = parts[i].split("=", -1);
            if (pair.length != 2) {
                throw new ConfigException("--auth-token: \"" + parts[i] + "\" is not of the form name=value");
            }
            if (options.putIfAbsent(pair[0], pair[1]) != null) {
                throw new ConfigException("--auth-token: " + pair[0] + " is given twice");
            }
        }
        return options;
    }

    /**
     * Creates the token provider.
     *
     * @param random a thread-safe, cryptographically secure generator
     * @param enabled whether authentication is enabled
     * @throws ConfigException if the key files are unusable
     */
    public Tokens open(Host host, RandomGenerator random, boolean enabled) {
        if (jwt != null) {
            return JwtTokens.open(host, random, jwt);
        }
        return simpleTtl == null ? new NoTokens() : new SimpleTokens(host, random, simpleTtl.toNanos(), enabled);
    }
}
