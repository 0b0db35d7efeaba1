package dev.quoin.testkit.auth;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate authority for tests, with P-256 keys. Thread-safe. */
public final class Authority {
    private static final AtomicLong SERIALS = new AtomicLong(System.nanoTime());

    private final X500Name name;
    private final PrivateKey key;
    private final X509Certificate certificate;
    /** The intermediate certificates from this CA up to, but excluding, the root. */
    private final List<X509Certificate> between;

    private Authority(String name, Instant from, Instant until) {
        try {
            KeyPair pair = keys();
            this.name = new X500Name("CN=" + name);
            key = pair.getPrivate();
            X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    this.name, nextSerial(), Date.from(from), Date.from(until), this.name, pair.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            certificate = sign(builder);
            between = List.of();
        } catch (GeneralSecurityException | CertIOException e) {
            throw new AssertionError("cannot create a certificate", e);
        }
    }

    /** Creates an intermediate CA. */
    Authority(Authority above, X509Certificate certificate, PrivateKey key) {
        this.name = X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        this.key = key;
        this.certificate = certificate;
        this.between =
                Stream.concat(Stream.of(certificate), above.between.stream()).toList();
    }

    /**
     * Creates a root CA that is currently valid.
     *
     * @param name its common name
     */
    public static Authority named(String name) {
        Instant now = Instant.now();
        return new Authority(name, now.minus(1, ChronoUnit.DAYS), now.plus(365, ChronoUnit.DAYS));
    }

    /** Creates a root CA that is valid for one year from the given time. */
    public static Authority validFrom(String name, Instant from) {
        return new Authority(name, from, from.plus(365, ChronoUnit.DAYS));
    }

    /** Creates a root CA that has expired. */
    public static Authority expired(String name) {
        Instant now = Instant.now();
        return new Authority(name, now.minus(365, ChronoUnit.DAYS), now.minus(1, ChronoUnit.DAYS));
    }

    /**
     * Starts building a certificate.
     *
     * @param commonName the subject's common name; empty for none
     */
    public CertificateRequest certificate(String commonName) {
        return new CertificateRequest(this, commonName);
    }

    /** Returns this CA's certificate, for use in trust stores. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** Returns this CA's certificate in PEM format. */
    public String pem() {
        return PemText.of(certificate);
    }

    /** Returns a DER-encoded certificate revocation list that is valid for one day. */
    public byte[] revocationList(IssuedCertificate... revoked) {
        Instant now = Instant.now();
        X509v2CRLBuilder builder = new X509v2CRLBuilder(name, Date.from(now.minus(1, ChronoUnit.HOURS)));
        builder.setNextUpdate(Date.from(now.plus(1, ChronoUnit.DAYS)));
        for (IssuedCertificate one : revoked) {
            builder.addCRLEntry(one.certificate().getSerialNumber(), Date.from(now), CRLReason.keyCompromise);
        }
        try {
            return builder.build(signer()).getEncoded();
        } catch (java.io.IOException e) {
            throw new AssertionError(e);
        }
    }

    List<X509Certificate> between() {
        return between;
    }

    X500Name name() {
        return name;
    }

    X509Certificate sign(X509v3CertificateBuilder builder) throws GeneralSecurityException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer()));
    }

    private ContentSigner signer() {
        try {
            return new JcaContentSignerBuilder("SHA256withECDSA").build(key);
        } catch (OperatorCreationException e) {
            throw new AssertionError(e);
        }
    }

    static BigInteger nextSerial() {
        return BigInteger.valueOf(SERIALS.incrementAndGet());
    }

    static KeyPair keys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }
}
