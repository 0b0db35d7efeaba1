package dev.quoin.testkit.auth;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import java.util.Optional;

/** A plaintext authenticator for tests: it has no certificates, and all callers are anonymous. Thread-safe. */
public final class ClearText implements Authenticator {
    /** Creates a stateless instance. */
    public ClearText() {}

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
