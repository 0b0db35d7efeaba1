package dev.quoin.net.tls;

import dev.quoin.api.auth.CertifiedKey;
import dev.quoin.api.auth.ClientCertificates;
import dev.quoin.api.auth.TlsMaterial;
import dev.quoin.api.auth.TlsRules;
import dev.quoin.api.auth.TlsVersion;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.OpenSslServerContext;
import io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.netty.handler.ssl.OpenSslX509KeyManagerFactory;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/** Builds SSL contexts from TLS material. */
final class ContextMaker {
    /**
     * The time for which a client may resume a session without a full handshake. Resumption skips the trust manager, so
     * a certificate that expires during this time is still accepted. In contrast, a change to the TLS material takes
     * effect immediately, because earlier sessions cannot be resumed with the new material.
     */
    private static final Duration SESSION = Duration.ofMinutes(5);

    static {
        // Disable client-initiated renegotiation, unless the property is already set. Java's TLS, unlike BoringSSL,
        // would otherwise let TLS 1.2 clients renegotiate without limit.
        String property = "jdk.tls.rejectClientInitiatedRenegotiation";
        System.setProperty(property, System.getProperty(property, "true"));
    }

    private ContextMaker() {}

    /**
     * Builds a server context.
     *
     * @param java true to force Java's TLS implementation
     * @param delegated true to sign in delegated tasks, as Java's implementation always does
     */
    static SslContext server(TlsMaterial material, List<String> protocols, boolean java, boolean delegated)
            throws SSLException {
        SslContextBuilder builder = withKey(material, delegated && !java && isNative(material))
                .trustManager(material.clients())
                .clientAuth(clientAuth(material.certificates()))
                .sessionTimeout(SESSION.toSeconds());
        SslContext context = build(builder, material, protocols, java);
        if (!CipherSuites.isAnyLeft(material.rules(), context.cipherSuites())) {
            throw new SSLException("none of the cipher suites is supported: "
                    + String.join(", ", material.rules().cipherSuites()));
        }
        if (context instanceof OpenSslServerContext openSsl) {
            // OpenSSL issues no session tickets here without explicit keys.
            openSsl.sessionContext().setTicketKeys(ticketKey());
        }
        return context;
    }

    private static SslContextBuilder withKey(TlsMaterial material, boolean delegated) throws SSLException {
        X509Certificate[] chain = material.own().chain().toArray(new X509Certificate[0]);
        if (!delegated) {
            return SslContextBuilder.forServer(keyManagers(material.own()));
        }
        try {
            return SslContextBuilder.forServer(OpenSslX509KeyManagerFactory.newKeyless(chain))
                    .option(OpenSslContextOption.USE_TASKS, true)
                    .option(
                            OpenSslContextOption.PRIVATE_KEY_METHOD,
                            new DelegatedKey(material.own().key()));
        } catch (GeneralSecurityException | IOException e) {
            throw new SSLException("cannot use the certificate: " + e.getMessage(), e);
        }
    }

    /** Returns key managers for either library. Without the cache, BoringSSL would parse the key in each handshake. */
    private static KeyManagerFactory keyManagers(CertifiedKey key) throws SSLException {
        return new OpenSslCachingX509KeyManagerFactory(key.keyManagers());
    }

    private static OpenSslSessionTicketKey ticketKey() {
        byte[] random = new byte[OpenSslSessionTicketKey.TICKET_KEY_SIZE];
        new SecureRandom().nextBytes(random);
        int name = OpenSslSessionTicketKey.NAME_SIZE;
        int hmac = name + OpenSslSessionTicketKey.HMAC_KEY_SIZE;
        return new OpenSslSessionTicketKey(
                Arrays.copyOf(random, name),
                Arrays.copyOfRange(random, name, hmac),
                Arrays.copyOfRange(random, hmac, random.length));
    }

    /**
     * Builds a client context.
     *
     * @param java true to force Java's TLS implementation
     */
    static SslContext client(TlsMaterial material, List<String> protocols, boolean java) throws SSLException {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .keyManager(keyManagers(material.dialling()))
                .trustManager(material.servers())
                .endpointIdentificationAlgorithm("HTTPS");
        return build(builder, material, protocols, java);
    }

    private static SslContext build(
            SslContextBuilder builder, TlsMaterial material, List<String> protocols, boolean java) throws SSLException {
        TlsRules rules = material.rules();
        SslContext context = builder.sslProvider(!java && isNative(material) ? SslProvider.OPENSSL : SslProvider.JDK)
                .protocols(Arrays.stream(TlsVersion.values())
                        .filter(version ->
                                version.compareTo(rules.least()) >= 0 && version.compareTo(rules.most()) <= 0)
                        .map(TlsVersion::protocol)
                        .toList())
                .ciphers(CipherSuites.of(rules), SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        protocols))
                .build();
        if (context instanceof ReferenceCountedOpenSslContext openSsl) {
            NativeTls.acceptAllKeyTypes(openSsl);
        }
        return context;
    }

    static boolean isNative(TlsMaterial material) {
        return NativeTls.isAvailable()
                && suitsNative(material.own(), material)
                && suitsNative(material.dialling(), material);
    }

    /**
     * Returns true if Netty can present the key with BoringSSL, which excludes Ed25519. Without the key usage
     * {@code digitalSignature}, the first bit, BoringSSL presents only an RSA certificate, and accepts none. The remote
     * ends' certificates probably come from the same template as ours.
     */
    private static boolean suitsNative(CertifiedKey key, TlsMaterial material) {
        X509Certificate leaf = key.chain().getFirst();
        boolean[] usage = leaf.getKeyUsage();
        if (usage == null || usage[0]) {
            return leaf.getPublicKey() instanceof RSAPublicKey || leaf.getPublicKey() instanceof ECPublicKey;
        }
        // Java's TLS has no RSA key exchange.
        boolean needed = material.rules().cipherSuites().stream().anyMatch(suite -> suite.startsWith("TLS_RSA_"));
        boolean verifies = material.certificates() != ClientCertificates.NONE;
        return leaf.getPublicKey() instanceof RSAPublicKey && (needed || !verifies);
    }

    private static ClientAuth clientAuth(ClientCertificates wanted) {
        return switch (wanted) {
            case NONE -> ClientAuth.NONE;
            case OPTIONAL -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
    }
}
