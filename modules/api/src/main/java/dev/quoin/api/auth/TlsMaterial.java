package dev.quoin.api.auth;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS material of one listener. A member uses the material to accept connections on that listener, and to dial the
 * corresponding listener of another member. Immutable: a change creates a new instance.
 *
 * @param own the key presented on incoming connections
 * @param dialling the key presented when this member dials another; often the same as {@code own}
 * @param certificates the client certificate policy
 * @param clients the trust manager that verifies client certificates. Its {@code checkClientTrusted} method is called
 *     during the handshake. That method must not block, and gives a one-line reason if it rejects a certificate.
 * @param servers the trust manager that verifies the certificate and host name of a dialed server. The check happens in
 *     the {@code checkServerTrusted} overload that has a connection parameter. The rules for {@code clients} also apply
 *     here.
 * @param rules the TLS versions and cipher suites
 * @param version incremented whenever this listener's material changes. TLS sessions MUST NOT be resumed across
 *     versions.
 */
public record TlsMaterial(
        CertifiedKey own,
        CertifiedKey dialling,
        ClientCertificates certificates,
        X509ExtendedTrustManager clients,
        X509ExtendedTrustManager servers,
        TlsRules rules,
        long version) {
    /**
     * Creates material that uses the same key and the same CAs for incoming and outgoing connections.
     *
     * @param trusted the CA certificates; empty to use the system's
     */
    public static TlsMaterial of(
            CertifiedKey own, List<X509Certificate> trusted, ClientCertificates certificates, long version) {
        X509ExtendedTrustManager trust = trusted.isEmpty() ? Trust.system() : Trust.in(trusted);
        return new TlsMaterial(own, own, certificates, trust, trust, TlsRules.DEFAULT, version);
    }

    /** Returns the certificate chain presented to clients, leaf first. */
    public List<X509Certificate> certificateChain() {
        return own.chain();
    }

    /** Returns the private key of the certificate presented to clients. */
    public PrivateKey key() {
        return own.key();
    }
}
