package dev.quoin.auth.oidc;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.auth.oidc.keys.PublicKeys;
import dev.quoin.auth.oidc.token.TokenVerifier;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Identifies users by their tokens on all listeners except the peer listener. */
final class OidcAuthenticator implements Authenticator {
    private final PublicKeys keys;
    private final TokenVerifier verifier;

    OidcAuthenticator(PublicKeys keys, TokenVerifier verifier) {
        this.keys = keys;
        this.verifier = verifier;
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        return Optional.empty();
    }

    @Override
    public Identity identify(Credentials credentials) {
        String token = credentials.token();
        return token == null || credentials.listener() == Listener.PEER
                ? Identity.anonymous()
                : verifier.identify(token);
    }

    /**
     * Only waits for new keys. The member then calls {@link #identify}, and so never caches a token past its expiry.
     */
    @Override
    public Optional<TokenCheck> tokenCheck() {
        return Optional.of((token, timeout) -> verifier.mayNeedNewKey(token)
                ? keys.refresh(timeout.dividedBy(2)).thenApply(_ -> Identity.anonymous())
                : CompletableFuture.completedFuture(Identity.anonymous()));
    }

    @Override
    public void close() {
        keys.close();
    }
}
