package dev.quoin.node;

import dev.quoin.api.host.Host;
import dev.quoin.core.auth.password.PasswordOptions;
import dev.quoin.core.auth.token.TokenOptions;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Options for authentication: the token type and password hashing. */
public final class AuthOptions {
    /** The defaults: simple tokens and the default bcrypt cost. */
    public static final AuthOptions DEFAULT =
            new AuthOptions(TokenOptions.SIMPLE, PasswordOptions.DEFAULT, Duration.ZERO);

    private static final Logger LOG = LoggerFactory.getLogger(AuthOptions.class);

    private final TokenOptions tokens;
    private final PasswordOptions passwords;
    private final Duration tokenTtl;

    private AuthOptions(TokenOptions tokens, PasswordOptions passwords, Duration tokenTtl) {
        this.tokenTtl = tokenTtl;
        this.tokens = tokens;
        this.passwords = passwords;
    }

    /**
     * Creates the options from flag values. As in etcd, an invalid bcrypt cost is replaced by the default.
     *
     * @param tokens the value of {@code --auth-token}
     * @param tokenTtl the idle time after which a simple token expires; zero for the default
     * @param cost the bcrypt cost
     * @param threads the number of passwords that can be hashed or checked concurrently
     * @throws dev.quoin.api.config.ConfigException with a one-line message if a value is invalid
     */
    public static AuthOptions of(String tokens, Duration tokenTtl, long cost, int threads) {
        boolean known = cost >= PasswordOptions.MIN_COST && cost <= PasswordOptions.MAX_COST;
        if (!known) {
            LOG.warn(
                    "--bcrypt-cost={} is not between {} and {}; using {}",
                    cost,
                    PasswordOptions.MIN_COST,
                    PasswordOptions.MAX_COST,
                    PasswordOptions.DEFAULT_COST);
        }
        return new AuthOptions(
                TokenOptions.parse(tokens, tokenTtl),
                new PasswordOptions(known ? (int) cost : PasswordOptions.DEFAULT_COST, threads),
                tokenTtl);
    }

    /**
     * Checks that the token signing keys can be loaded.
     *
     * @throws dev.quoin.api.config.ConfigException if they are unusable
     */
    public void check(Host host) {
        tokens.open(host, host.secrets(), false).close();
    }

    TokenOptions tokens() {
        return tokens;
    }

    PasswordOptions passwords() {
        return passwords;
    }

    /** Returns how long the check of an external user stays valid. */
    Duration sessionTtl() {
        return tokenTtl.isPositive() ? tokenTtl : Duration.ofMinutes(5);
    }
}
