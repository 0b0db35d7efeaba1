package dev.quoin.server.auth;

import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.config.ConfigSpec;
import dev.quoin.api.config.ConfigValues;
import java.util.Optional;

/** Disables authentication: listeners use plaintext and all callers are anonymous. */
public final class NoAuthProvider implements AuthProvider {
    /** For the service loader. */
    public NoAuthProvider() {}

    @Override
    public String name() {
        return "none";
    }

    @Override
    public String description() {
        return "No TLS on any listener, and no client certificates.";
    }

    @Override
    public ConfigSpec configSpec() {
        return ConfigSpec.none();
    }

    @Override
    public Authenticator open(ConfigValues config, AuthContext context) {
        return new AnonymousAuthenticator();
    }

    private static final class AnonymousAuthenticator implements Authenticator {
        @Override
        public Optional<TlsMaterial> tls(Listener listener) {
            return Optional.empty();
        }

        @Override
        public Identity identify(Credentials credentials) {
            return Identity.anonymous();
        }

        @Override
        public void close() {}
    }
}
