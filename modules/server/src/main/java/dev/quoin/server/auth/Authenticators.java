package dev.quoin.server.auth;

import dev.quoin.api.Provider;
import dev.quoin.api.auth.AuthContext;
import dev.quoin.api.auth.AuthProvider;
import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.config.ConfigValues;
import dev.quoin.server.plugin.PluginCalls;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Combines several authenticators. A listener takes its TLS material from the first authenticator that has material for
 * that listener. A caller's identity comes from the first authenticator that recognizes the caller. However, a token
 * takes precedence over a certificate, regardless of provider order.
 */
public final class Authenticators implements Authenticator {
    private final List<Authenticator> inOrder;

    private Authenticators(List<Authenticator> inOrder) {
        this.inOrder = inOrder;
    }

    /**
     * Opens the providers.
     *
     * @throws dev.quoin.api.config.ConfigException from the first provider that fails
     */
    public static Authenticator open(
            List<AuthProvider> providers, Function<Provider, ConfigValues> config, AuthContext context) {
        Authenticators opened = new Authenticators(new ArrayList<>());
        try {
            for (AuthProvider provider : providers) {
                AuthContext own = new AuthContext(
                        PluginCalls.host(provider, context.host()),
                        context.dataDirectory(),
                        context.clientUrls(),
                        context.peerUrls());
                opened.inOrder.add(PluginCalls.in(provider, () -> provider.open(config.apply(provider), own)));
            }
        } catch (RuntimeException e) {
            opened.close();
            throw e;
        }
        return opened.inOrder.size() == 1 ? opened.inOrder.getFirst() : opened;
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        for (Authenticator one : inOrder) {
            Optional<TlsMaterial> material = one.tls(listener);
            if (material.isPresent()) {
                return material;
            }
        }
        return Optional.empty();
    }

    @Override
    public Identity identify(Credentials credentials) {
        Identity byCertificate = Identity.anonymous();
        for (Authenticator one : inOrder) {
            Identity identity = one.identify(credentials);
            if (identity.isByToken() || identity.isKnown() && credentials.token() == null) {
                return identity;
            }
            if (!byCertificate.isKnown()) {
                byCertificate = identity;
            }
        }
        return byCertificate;
    }

    @Override
    public CompletionStage<Optional<String>> admit(Listener listener, List<X509Certificate> chain, InetAddress remote) {
        for (Authenticator one : inOrder) {
            if (one.tls(listener).isPresent()) {
                return one.admit(listener, chain, remote);
            }
        }
        return Authenticator.super.admit(listener, chain, remote);
    }

    @Override
    public void close() {
        inOrder.reversed().forEach(Authenticator::close);
    }
}
