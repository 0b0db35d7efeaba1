package dev.quoin.auth.tls;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.TlsCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.host.Host;
import dev.quoin.api.support.HostNames;
import dev.quoin.auth.tls.check.CheckedTrust;
import dev.quoin.auth.tls.check.CommonName;
import dev.quoin.auth.tls.check.RemoteAddressCheck;
import dev.quoin.auth.tls.check.SharedAuthority;
import dev.quoin.auth.tls.config.Side;
import dev.quoin.auth.tls.material.FileWatch;
import dev.quoin.auth.tls.material.MaterialSource;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Supplies the current TLS material and maps client certificates to users. */
final class TlsAuthenticator implements Authenticator {
    /** The client port's new material while its reload is checked. {@link #isApplication} then judges by it. */
    private static final ScopedValue<TlsMaterial> RELOADING = ScopedValue.newInstance();

    private final @Nullable MaterialSource clients;
    private final @Nullable MaterialSource peers;
    private final boolean namesUsers;
    private final boolean checkMetricsOrigin;
    private final boolean checkPeerOrigin;
    private final Side peerSide;
    private final FileWatch watch;
    private final RemoteAddressCheck origins;

    TlsAuthenticator(
            @Nullable MaterialSource clients,
            @Nullable MaterialSource peers,
            Side clientSide,
            Side peerSide,
            Host host,
            Duration interval) {
        this.clients = clients;
        this.peers = peers;
        this.peerSide = peerSide;
        namesUsers = clientSide.certAuth();
        checkMetricsOrigin = clientSide.checkOrigin();
        checkPeerOrigin = peerSide.checkOrigin();
        origins = new RemoteAddressCheck(host);
        watch = new FileWatch(
                host, Stream.of(clients, peers).filter(Objects::nonNull).toList(), interval);
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        MaterialSource source = listener == Listener.PEER ? peers : clients;
        return source == null ? Optional.empty() : Optional.of(source.current());
    }

    @Override
    public void checkReloadsWith(TlsCheck check) {
        if (clients != null) {
            TlsCheck withCandidate = (listener, material) -> ScopedValue.where(RELOADING, material)
                    .call(() -> {
                        check.verify(listener, material);
                        return material;
                    });
            clients.checkReloadsWith(withCandidate, List.of(Listener.CLIENT, Listener.METRICS));
        }
        if (peers != null) {
            peers.checkReloadsWith(check, List.of(Listener.PEER));
        }
    }

    /** Identifies a user by certificate. As in etcd, this happens only if {@code --client-cert-auth} is set. */
    @Override
    public Identity identify(Credentials credentials) {
        if (!namesUsers
                || credentials.listener() == Listener.PEER
                || credentials.certificates().isEmpty()) {
            return Identity.anonymous();
        }
        String name = CommonName.of(credentials.certificates().getFirst());
        return name.isEmpty() ? Identity.anonymous() : new Identity(name, Identity.CERTIFICATE);
    }

    /**
     * Checks the remote address against the certificate. As in etcd, this applies to peer and metrics connections, but
     * not to clients.
     */
    @Override
    public CompletionStage<Optional<String>> admit(Listener listener, List<X509Certificate> chain, InetAddress remote) {
        boolean checked = switch (listener) {
            case CLIENT -> false;
            case PEER -> checkPeerOrigin;
            case METRICS -> checkMetricsOrigin;
        };
        return checked ? origins.check(chain.getFirst(), remote) : CompletableFuture.completedFuture(Optional.empty());
    }

    /** Closes a connection after its certificate was revoked. */
    @Override
    public Optional<String> recheck(Listener listener, List<X509Certificate> chain) {
        return tls(listener).map(TlsMaterial::clients).orElse(null) instanceof CheckedTrust trust
                ? trust.revocation(chain)
                : Optional.empty();
    }

    @Override
    public boolean isApplication(List<X509Certificate> chain, Set<String> memberHosts) {
        return clients != null
                && peers != null
                && peerSide.commonNames().isEmpty()
                && peerSide.hostNames().isEmpty()
                && memberHosts.stream().noneMatch(HostNames.of(chain.getFirst())::cover)
                && SharedAuthority.certifies(chain, RELOADING.orElse(clients.current()), peers.current());
    }

    @Override
    public void close() {
        watch.close();
        origins.close();
    }
}
