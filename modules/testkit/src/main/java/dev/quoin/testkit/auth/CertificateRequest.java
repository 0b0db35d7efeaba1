package dev.quoin.testkit.auth;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;

/**
 * Builds a certificate. By default it is valid for one day, names no host, and allows both server and client
 * authentication. Not thread-safe.
 */
public final class CertificateRequest {
    private final Authority authority;
    private final String commonName;
    private final List<GeneralName> hosts = new ArrayList<>();
    private Instant from = Instant.now().minus(1, ChronoUnit.HOURS);
    private Instant until = Instant.now().plus(1, ChronoUnit.DAYS);
    private KeyPair pair = newKeys();
    private KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};

    CertificateRequest(Authority authority, String commonName) {
        this.authority = authority;
        this.commonName = commonName;
    }

    private static KeyPair newKeys() {
        try {
            return Authority.keys();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("cannot generate a key pair", e);
        }
    }

    /** Adds IP addresses or DNS names. A DNS name may start with a wildcard. */
    public CertificateRequest hosts(String... more) {
        for (String host : more) {
            hosts.add(name(host));
        }
        return this;
    }

    private static GeneralName name(String host) {
        try {
            return new GeneralName(
                    GeneralName.iPAddress, InetAddress.ofLiteral(host).getHostAddress());
        } catch (IllegalArgumentException e) {
            return new GeneralName(GeneralName.dNSName, host);
        }
    }

    /** Restricts the certificate to server authentication. */
    public CertificateRequest forServers() {
        purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
        return this;
    }

    /** Restricts the certificate to client authentication. */
    public CertificateRequest forClients() {
        purposes = new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
        return this;
    }

    /** Moves the validity period into the past. */
    public CertificateRequest expired() {
        from = Instant.now().minus(2, ChronoUnit.DAYS);
        until = Instant.now().minus(1, ChronoUnit.DAYS);
        return this;
    }

    /** Uses the given key pair instead of a generated P-256 pair. */
    public CertificateRequest with(KeyPair other) {
        pair = other;
        return this;
    }

    /** Issues the certificate. */
    public IssuedCertificate issue() {
        return issue(new KeyUsage(KeyUsage.digitalSignature), false);
    }

    /**
     * Issues the certificate as an intermediate CA. If the CA is restricted to server or client authentication, the
     * restriction also applies to the certificates that it issues.
     */
    public Authority issueAuthority() {
        IssuedCertificate issued = issue(new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign), true);
        return new Authority(authority, issued.certificate(), issued.key());
    }

    private IssuedCertificate issue(KeyUsage usage, boolean isAuthority) {
        try {
            X500Name subject = new X500Name(commonName.isEmpty() ? "O=quoin" : "CN=" + commonName);
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    authority.name(),
                    Authority.nextSerial(),
                    Date.from(from),
                    Date.from(until),
                    subject,
                    pair.getPublic());
            builder.addExtension(Extension.keyUsage, true, usage);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            if (!hosts.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(hosts.toArray(GeneralName[]::new)));
            }
            return new IssuedCertificate(authority.sign(builder), pair.getPrivate(), authority.between());
        } catch (GeneralSecurityException | CertIOException e) {
            throw new AssertionError("cannot create a certificate", e);
        }
    }
}
