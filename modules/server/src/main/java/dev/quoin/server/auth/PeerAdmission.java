package dev.quoin.server.auth;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.Credentials;
import dev.quoin.api.auth.Identity;
import dev.quoin.api.auth.PasswordCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TokenCheck;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.host.Clock;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import java.net.InetAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The authenticator of the peer transport. While authentication is enabled, it refuses the certificates of
 * applications, because a caller on the peer port bypasses all permissions.
 *
 * <p>A member's certificate is recognized by a host of its peer URLs. The local member list is not enough for that:
 *
 * <ul>
 *   <li>A member that was down may not know the new leader, and needs the leader's messages to learn of it. After a
 *       refusal, it therefore asks the peers that it knows for their lists.
 *   <li>A removed member must connect to learn of its removal, so hosts are kept until the process exits.
 * </ul>
 *
 * <p>A member must not dial with a certificate that looks like an application's, because {@code auth enable} would cost
 * the cluster its quorum, which {@code auth disable} needs. {@link #requireOwnHost} refuses such a member.
 *
 * <p>Thread-safe. It does not close the wrapped authenticator.
 */
public final class PeerAdmission implements Authenticator {
    /** The end of each message about a refused certificate. */
    private static final String REMEDY = "list the members' names in --peer-cert-allowed-cn on all members,"
            + " or sign their peer certificates with a separate CA";

    private static final int MAX_HOSTS = 256;
    private static final long QUERY_INTERVAL_NANOS = 2_000_000_000L;

    private final Authenticator authenticator;
    private final Clock clock;
    private volatile List<URI> ownUrls;
    private final List<URI> configuredUrls;
    private volatile @Nullable Cluster cluster;

    /** The hosts of current and former members, with the most recently seen last. Guarded by this. */
    private final SequencedSet<String> hosts = new LinkedHashSet<>();

    /** Guarded by this. */
    private long nextQueryNanos;

    /** The member's view of its cluster. The methods are thread-safe and do not block. */
    public interface Cluster {
        /** Returns true if authentication is enabled. */
        boolean isAuthEnabled();

        /** Returns the peer URLs of the other members. */
        List<URI> peerUrls();

        /** Asks the member at a URL for the peer URLs of all members. */
        CompletionStage<List<URI>> queryPeerUrls(URI peer);
    }

    /**
     * Wraps the member's authenticator.
     *
     * @param ownUrls this member's advertised peer URLs
     * @param initialUrls the URLs in {@code --initial-cluster}
     */
    public PeerAdmission(Authenticator authenticator, Clock clock, List<URI> ownUrls, List<URI> initialUrls) {
        this.authenticator = authenticator;
        this.clock = clock;
        this.ownUrls = withoutDefault(ownUrls);
        configuredUrls = withoutDefault(initialUrls);
        nextQueryNanos = clock.nanoTime();
    }

    /** Drops {@code http://localhost:2380}, the default of the flags that a member with data may omit. */
    private static List<URI> withoutDefault(List<URI> urls) {
        return urls.stream()
                .filter(url -> ListenUrl.isTls(url) || !UrlAuthority.isLoopback(UrlAuthority.host(url)))
                .toList();
    }

    /**
     * Supplies the cluster's state. Must precede the start of the transport.
     *
     * @param registeredUrls this member's peer URLs in its stored member list
     * @throws ConfigException as {@link #requireOwnHost} does
     */
    public void observe(Cluster observed, List<URI> registeredUrls) {
        ownUrls = Stream.concat(ownUrls.stream(), registeredUrls.stream()).toList();
        tls(Listener.PEER).ifPresent(material -> requireOwnHost(authenticator, material, ownUrls));
        cluster = observed;
    }

    /**
     * Refuses a separate client certificate that looks like an application's.
     *
     * @param material the material of the peer port
     * @param urls this member's peer URLs; without any but the default, nothing is checked
     * @throws ConfigException if the peers could not tell this member from an application
     */
    public static void requireOwnHost(Authenticator authenticator, TlsMaterial material, List<URI> urls) {
        List<URI> own = withoutDefault(urls);
        List<X509Certificate> chain = material.dialling().chain();
        if (own.stream().anyMatch(ListenUrl::isTls)
                && material.certificates() != ClientCertificates.NONE
                && !chain.equals(material.own().chain())
                && authenticator.isApplication(
                        chain, Set.copyOf(own.stream().map(UrlAuthority::host).toList()))) {
            throw new ConfigException("the peer port cannot tell members from applications, because"
                    + " --peer-client-cert-file has their CA and does not name this member's host; " + REMEDY);
        }
    }

    @Override
    public CompletionStage<Optional<String>> admit(Listener listener, List<X509Certificate> chain, InetAddress remote) {
        Optional<String> refusal = refusal(listener, chain);
        return refusal.isPresent()
                ? CompletableFuture.completedFuture(refusal)
                : authenticator.admit(listener, chain, remote);
    }

    @Override
    public Optional<String> recheck(Listener listener, List<X509Certificate> chain) {
        return refusal(listener, chain).or(() -> authenticator.recheck(listener, chain));
    }

    private Optional<String> refusal(Listener listener, List<X509Certificate> chain) {
        Cluster current = cluster;
        if (listener != Listener.PEER || current == null) {
            return Optional.empty();
        }
        List<URI> peers = current.peerUrls();
        Set<String> known = hostsWith(peers);
        X500Principal subject = chain.getFirst().getSubjectX500Principal();
        if (!current.isAuthEnabled() || !authenticator.isApplication(chain, known)) {
            return Optional.empty();
        }
        if (mayQuery()) {
            peers.forEach(peer -> current.queryPeerUrls(peer).thenAccept(this::remember));
        }
        return Optional.of("the certificate of " + subject.getName().replaceAll("\\p{Cntrl}", " ")
                + " is valid for clients and names no member's host, and authentication is enabled;"
                + " if it is a member's, " + REMEDY);
    }

    private synchronized Set<String> hostsWith(List<URI> peers) {
        remember(configuredUrls);
        remember(ownUrls);
        remember(peers);
        return Set.copyOf(hosts);
    }

    private synchronized void remember(Collection<URI> urls) {
        for (URI url : urls) {
            hosts.addLast(UrlAuthority.host(url));
            if (hosts.size() > MAX_HOSTS) {
                hosts.removeFirst();
            }
        }
    }

    private synchronized boolean mayQuery() {
        long now = clock.nanoTime();
        if (now - nextQueryNanos < 0) {
            return false;
        }
        nextQueryNanos = now + QUERY_INTERVAL_NANOS;
        return true;
    }

    @Override
    public Optional<TlsMaterial> tls(Listener listener) {
        return authenticator.tls(listener);
    }

    @Override
    public Identity identify(Credentials credentials) {
        return authenticator.identify(credentials);
    }

    @Override
    public Optional<PasswordCheck> passwordCheck() {
        return authenticator.passwordCheck();
    }

    @Override
    public Optional<TokenCheck> tokenCheck() {
        return authenticator.tokenCheck();
    }

    @Override
    public void close() {}
}
