package dev.quoin.auth.oidc;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigType;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.auth.oidc.keys.KeyFetcher;
import dev.quoin.auth.oidc.keys.KeysException;
import dev.quoin.auth.oidc.keys.PublicKeys;
import dev.quoin.auth.oidc.token.TokenRules;
import dev.quoin.auth.oidc.token.TokenVerifier;
import java.time.Duration;

/** Provides authentication with OpenID Connect tokens. It does not affect the TLS configuration of listeners. */
public final class OidcAuthProvider implements AuthProvider {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    public OidcAuthProvider() {}

    @Override
    public String name() {
        return "oidc";
    }

    @Override
    public String description() {
        return "Authenticates users with OpenID Connect tokens, verified with the issuer's public keys.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.builder()
                .key("issuer", ConfigType.TEXT, "", "Required value of the iss claim.")
                .key("audience", ConfigType.TEXT, "", "Required value of the aud claim.")
                .key(
                        "keys",
                        ConfigType.TEXT,
                        "",
                        "The issuer's public keys as a JSON Web Key Set: a path, or an https URL.")
                .key("username-claim", ConfigType.TEXT, "sub", "Claim that holds the user name.")
                .key("username-prefix", ConfigType.TEXT, "", "Prefix for user names, so that no token can name root.")
                .key("keys-interval", ConfigType.DURATION, "1m", "Interval between refreshes of the public keys.")
                .build();
    }

    @Override
    public Authenticator open(ConfigValues config, AuthContext context) {
        TokenRules rules = new TokenRules(
                given(config, "issuer"),
                given(config, "audience"),
                given(config, "username-claim"),
                config.text("username-prefix"));
        Duration interval = config.duration("keys-interval");
        if (interval.compareTo(MIN_INTERVAL) < 0) {
            throw new ConfigException("--oidc-keys-interval must be at least 1s");
        }
        try {
            PublicKeys keys = new PublicKeys(context.host(), KeyFetcher.of(given(config, "keys")), interval);
            return new OidcAuthenticator(
                    keys, new TokenVerifier(rules, keys, context.host().clock()));
        } catch (KeysException e) {
            throw new ConfigException("--oidc-keys: " + e.getMessage());
        }
    }

    private static String given(ConfigValues config, String key) {
        String text = config.text(key);
        if (text.isEmpty()) {
            throw new ConfigException("--oidc-" + key + " must be given with --auth=oidc");
        }
        return text;
    }
}
