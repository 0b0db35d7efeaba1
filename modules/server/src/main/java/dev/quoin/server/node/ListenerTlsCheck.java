package dev.quoin.server.node;

import dev.quoin.api.auth.Authenticator;
import dev.quoin.api.auth.Authenticator.Listener;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsCheck;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.config.ConfigException;
import dev.quoin.api.support.EtcdTrust;
import dev.quoin.api.support.HostNames;
import dev.quoin.api.transport.ListenUrl;
import dev.quoin.api.transport.UrlAuthority;
import dev.quoin.net.client.NetOptions;
import dev.quoin.net.tls.TlsFailure;
import dev.quoin.net.tls.TrialHandshake;
import dev.quoin.server.auth.PeerAdmission;
import dev.quoin.server.config.ListenUrls;
import dev.quoin.server.config.NodeOptions;
import dev.quoin.server.config.Settings;
import java.net.URI;
import java.nio.file.Files;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.slf4j.LoggerFactory;

/** Tests the TLS material of the listeners that have a TLS URL, for reloads and for {@code config --check}. */
final class ListenerTlsCheck implements TlsCheck {
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String OTHER_HOSTS = "its subject alternative names do not cover ";
    private static final String OVERRIDE = "; a restart loads it regardless";

    private final NodeOptions options;
    private final Settings settings;
    private final Providers providers;
    private final Authenticator authenticator;

    ListenerTlsCheck(NodeOptions options, Settings settings, Providers providers, Authenticator authenticator) {
        this.authenticator = authenticator;
        this.options = options;
        this.settings = settings;
        this.providers = providers;
    }

    /**
     * Checks that each listener with a TLS URL has a certificate.
     *
     * @throws ConfigException if a certificate is missing
     */
    static void requireCertificates(ListenUrls urls, List<URI> transportUrls, Authenticator authenticator) {
        requireCertificates(transportUrls, authenticator, Listener.CLIENT, "client");
        requireCertificates(urls.listenPeer(), authenticator, Listener.PEER, "peer");
        requireCertificates(urls.listenClient(), authenticator, Listener.CLIENT, "client");
        requireCertificates(urls.clientHttp(), authenticator, Listener.CLIENT, "client");
        requireCertificates(urls.metrics(), authenticator, Listener.METRICS, "metrics");
    }

    private static void requireCertificates(List<URI> urls, Authenticator authenticator, Listener side, String name) {
        for (URI url : urls) {
            if (ListenUrl.isTls(url) && authenticator.tls(side).isEmpty()) {
                throw new ConfigException(
                        "TLS key/cert must be provided for " + name + " url " + url + " with HTTPS scheme");
            }
        }
    }

    /** Also refuses a certificate that remote ends would reject, if they would still accept the one in use. */
    @Override
    public void verify(Listener listener, TlsMaterial material) throws SSLException {
        Optional<String> warning = check(listener, material);
        TlsMaterial current = authenticator.tls(listener).orElse(material);
        // Judge both certificates by the new CAs, so that removing a CA or revoking a certificate is never refused.
        TlsMaterial kept = new TlsMaterial(
                current.own(),
                current.dialling(),
                material.certificates(),
                material.clients(),
                material.servers(),
                material.rules(),
                material.version());
        if (warning.isPresent() && rejection(listener, kept).isEmpty()) {
            throw new SSLException(warning.get() + OVERRIDE);
        }
        try {
            if (listener == Listener.CLIENT) {
                // A new CA for clients may also certify this member's certificate.
                requireMemberCertificate();
            } else if (listener == Listener.PEER
                    && !material.dialling().chain().equals(current.dialling().chain())) {
                requireMemberCertificate(material);
            }
        } catch (ConfigException e) {
            throw new SSLException(e.getMessage(), e);
        }
        if (listener == Listener.CLIENT) {
            requireCompleteChain(kept, material);
            List<URI> advertised = options.urls().advertiseClient();
            if (missesAll(material, advertised)
                    && !missesAll(kept, advertised)
                    && clientRejection(kept).isEmpty()) {
                throw new SSLException(OTHER_HOSTS + advertised + OVERRIDE);
            }
        }
        if (warning.isPresent()) {
            LoggerFactory.getLogger(ListenerTlsCheck.class).warn("{}", warning.get());
        }
    }

    /**
     * Tests the current material of all listeners, and returns the warnings.
     *
     * @throws ConfigException if a listener that the member needs cannot complete a handshake
     */
    List<String> checkAll() {
        List<String> warnings = new ArrayList<>();
        for (Listener listener : Listener.values()) {
            Optional<TlsMaterial> material = authenticator.tls(listener);
            try {
                if (material.isPresent()) {
                    check(listener, material.get())
                            .or(() -> listener == Listener.CLIENT ? brokenChain(material.get()) : Optional.empty())
                            .ifPresent(warning -> report(listener, material.get(), warning, warnings));
                }
            } catch (SSLException e) {
                String reason = String.valueOf(e.getMessage());
                // A single member works without its peer port.
                if (listener != Listener.PEER
                        || options.joining().cluster().texts().size() > 1) {
                    throw new ConfigException(reason);
                }
                warnings.add(reason);
            }
        }
        requireMemberCertificate();
        return warnings;
    }

    /**
     * Checks that the peers can tell this member's certificate from an application's.
     *
     * @throws ConfigException if they cannot
     */
    void requireMemberCertificate() {
        authenticator.tls(Listener.PEER).ifPresent(this::requireMemberCertificate);
    }

    private void requireMemberCertificate(TlsMaterial material) {
        PeerAdmission.requireOwnHost(authenticator, material, options.urls().advertisePeer());
    }

    /**
     * Fails if every peer would refuse the certificate, whatever its CAs and allowed names. Whether a member with data
     * has peers is not known here, because the store may be in use.
     */
    private void report(Listener listener, TlsMaterial material, String warning, List<String> warnings) {
        boolean mayHavePeers = options.joining().cluster().members().size() > 1
                || options.joining().source() != null
                || Files.exists(options.identity().dataDir().resolve("member"));
        if (listener == Listener.PEER
                && mayHavePeers
                && (warning.contains(EtcdTrust.LEGACY_REMEDY)
                        || warning.contains(OTHER_HOSTS)
                        || isUnusable(material))) {
            throw new ConfigException(warning);
        }
        warnings.add(warning);
    }

    /** Returns true if the leaf is invalid even if it is trusted directly, for example because it has expired. */
    private static boolean isUnusable(TlsMaterial material) {
        X509Certificate leaf = material.own().chain().getFirst();
        if (material.servers().getAcceptedIssuers().length == 0) {
            return false;
        }
        return failure(material, leaf).isPresent();
    }

    private Optional<String> check(Listener listener, TlsMaterial material) throws SSLException {
        if (urls(listener).noneMatch(ListenUrl::isTls)) {
            return Optional.empty();
        }
        try {
            TrialHandshake.run(
                    listener,
                    material,
                    NetOptions.of(settings.of(NetOptions.KEYS)).nativeTls());
        } catch (SSLException e) {
            throw new SSLException(
                    "the " + listener.name().toLowerCase(Locale.ROOT) + " port cannot complete a handshake with its "
                            + material.key().getAlgorithm() + " certificate: " + e.getMessage()
                            + (material.rules().cipherSuites().isEmpty()
                                    ? ""
                                    : "; check that --cipher-suites fits this key type"),
                    e);
        }
        return rejection(listener, material);
    }

    private Optional<String> rejection(Listener listener, TlsMaterial material) {
        return switch (listener) {
            case CLIENT -> clientRejection(material);
            case PEER -> peerRejection(material);
            case METRICS -> Optional.empty();
        };
    }

    /** Finds only defects of the leaf itself, because the member does not know its clients' CAs and endpoints. */
    private static Optional<String> clientRejection(TlsMaterial material) {
        X509Certificate leaf = material.own().chain().getFirst();
        boolean automatic = material.servers().getAcceptedIssuers().length == 0;
        Optional<String> reason = !automatic && HostNames.of(leaf).isEmpty()
                ? Optional.of("it has no subject alternative names")
                : failure(material, leaf);
        return reason.map(text -> "clients will reject this member's certificate: " + text + "; issue it again");
    }

    /** Refuses a renewal from the same issuer that no longer leads to the CA file. Another issuer may be intended. */
    private static void requireCompleteChain(TlsMaterial kept, TlsMaterial next) throws SSLException {
        X509Certificate[] authorities = next.servers().getAcceptedIssuers();
        X509Certificate before = kept.own().chain().getFirst();
        X509Certificate after = next.own().chain().getFirst();
        Optional<String> reason = failure(next, authorities);
        if (reason.isEmpty() || failure(kept, authorities).isPresent()) {
            return;
        }
        if (before.getIssuerX500Principal().equals(after.getIssuerX500Principal())
                && Arrays.equals(
                        before.getExtensionValue(AUTHORITY_KEY_ID), after.getExtensionValue(AUTHORITY_KEY_ID))) {
            throw new SSLException(reason.get() + "; append its intermediate CAs" + OVERRIDE);
        }
        LoggerFactory.getLogger(ListenerTlsCheck.class)
                .warn("clients that trust only the CA file will reject the new certificate: {}", reason.get());
    }

    /** Verifies the client port's chain if it names an issuer in the CA file, which clients then probably use too. */
    private Optional<String> brokenChain(TlsMaterial material) {
        X509Certificate[] authorities = material.servers().getAcceptedIssuers();
        boolean namesOne = Arrays.stream(authorities)
                .anyMatch(authority -> material.own().chain().stream()
                        .anyMatch(link -> link.getIssuerX500Principal().equals(authority.getSubjectX500Principal())));
        return namesOne && urls(Listener.CLIENT).anyMatch(ListenUrl::isTls)
                ? failure(material, authorities).map(text -> "clients may reject this member's certificate: " + text)
                : Optional.empty();
    }

    private static Optional<String> failure(TlsMaterial material, X509Certificate... trusted) {
        try {
            new EtcdTrust(List.of(trusted))
                    .checkServerTrusted(material.own().chain().toArray(X509Certificate[]::new), "UNKNOWN");
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional.of(TlsFailure.text(e));
        }
    }

    /** A rejection is not certain, because the other members may have other CAs or allow other names. */
    private Optional<String> peerRejection(TlsMaterial material) {
        try {
            material.servers().checkServerTrusted(material.own().chain().toArray(X509Certificate[]::new), "UNKNOWN");
            // Without CAs, as with --peer-auto-tls, members verify no host names.
            if (material.servers().getAcceptedIssuers().length > 0) {
                requirePeerHost(material);
            }
            if (material.certificates() != ClientCertificates.NONE) {
                material.clients()
                        .checkClientTrusted(material.dialling().chain().toArray(X509Certificate[]::new), "UNKNOWN");
            }
            return Optional.empty();
        } catch (CertificateException | RuntimeException e) {
            String reason = TlsFailure.text(e);
            return Optional.of("members with the same TLS settings will reject this member's peer certificate: "
                    + reason
                    + (reason.contains(EtcdTrust.LEGACY_REMEDY)
                            ? ""
                            : "; issue it again, or add its issuer to --peer-trusted-ca-file if that is unknown"));
        }
    }

    /** Requires the certificate to fit an advertised URL, or one under which {@code --initial-cluster} lists it. */
    private void requirePeerHost(TlsMaterial material) throws CertificateException {
        List<URI> listed = options.joining()
                .cluster()
                .members()
                .getOrDefault(options.identity().name(), List.of());
        List<URI> urls = Stream.concat(options.urls().advertisePeer().stream(), listed.stream())
                .filter(url -> ListenUrl.isTls(url) && !ListenUrl.isUnix(url))
                .distinct()
                .toList();
        if (!missesAll(material, urls)) {
            return;
        }
        String reason = OTHER_HOSTS + urls;
        for (URI url : urls) {
            try {
                // The trust manager recognizes an outdated form of the name, and a plugin's may accept it.
                material.servers()
                        .checkServerTrusted(
                                material.own().chain().toArray(X509Certificate[]::new), "UNKNOWN", dialling(url));
                return;
            } catch (CertificateException e) {
                reason = String.valueOf(e.getMessage()).contains(EtcdTrust.LEGACY_REMEDY) ? TlsFailure.text(e) : reason;
            }
        }
        throw new CertificateException(reason);
    }

    /** Returns an unconnected engine that asks a trust manager to verify the URL's host. */
    private static SSLEngine dialling(URI url) throws CertificateException {
        try {
            SSLEngine engine = SSLContext.getDefault().createSSLEngine(UrlAuthority.host(url), UrlAuthority.port(url));
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        } catch (NoSuchAlgorithmException e) {
            throw new CertificateException(e);
        }
    }

    /** Returns true if some of the URLs use TLS, and the certificate is valid for none of their hosts. */
    private static boolean missesAll(TlsMaterial material, List<URI> urls) {
        List<URI> secure = urls.stream()
                .filter(url -> ListenUrl.isTls(url) && !ListenUrl.isUnix(url))
                .toList();
        HostNames hosts = HostNames.of(material.own().chain().getFirst());
        return !secure.isEmpty() && secure.stream().noneMatch(url -> hosts.cover(UrlAuthority.host(url)));
    }

    private Stream<URI> urls(Listener listener) {
        ListenUrls urls = options.urls();
        return switch (listener) {
            case CLIENT ->
                Stream.of(urls.listenClient(), urls.clientHttp(), providers.transportUrls(settings))
                        .flatMap(List::stream);
            case PEER -> urls.listenPeer().stream();
            case METRICS -> urls.metrics().stream();
        };
    }
}
